# Tests each pull request and each push to main. If all tests of a push pass, publishes the page on GitHub Pages. In the
# repository's settings, under Pages, the source has to be "GitHub Actions". docs/publishing.md says the rest.
name: Page

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

# A new commit cancels the run of its pull request. A push to main waits for the run before it, which may be publishing.
concurrency:
  group: page-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # All steps of the suite, in five jobs side by side.
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { steps: quick, command: cargo xtask test }
          - { steps: rest, command: cargo xtask test --rest }
          - { steps: development, command: cargo xtask test --dev }
          - { steps: compiled, command: cargo xtask test --only compiled }
          - { steps: release, command: cargo xtask test --only cli --only cli-speed }
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      # The one that rust-toolchain.toml names.
      - run: rustup toolchain install
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version-file: package.json
      # Keeps the compiled dependencies, and Trunk with the other build tools.
      - uses: Swatinem/rust-cache@779680da715d629ac1d338a641029a2f4372abb5 # v2.8.2
        with:
          key: ${{ matrix.steps }}-${{ hashFiles('xtask/page-tools/**', 'xtask/src/tools/trunk.rs') }}
          cache-directories: ~/.cargo/lockstep
          save-if: ${{ github.ref == 'refs/heads/main' }}
      # The runner has Chrome and Firefox. The job is not root, so the suite cannot install these itself.
      - if: matrix.steps == 'rest' || matrix.steps == 'release'
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb valgrind
      - run: ${{ matrix.command }}
      # dist/ has the very page that the browser tests have used.
      - if: matrix.steps == 'rest' && github.event_name != 'pull_request'
        uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: dist

  publish:
    needs: test
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
