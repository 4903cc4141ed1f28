# Runs the tests that draw random cases with fresh seeds, and all browser tests in full, once a week. The tests of a push use
# fixed seeds and samples, so a failure here may be older than the last commit. The log ends with the command that repeats the run.
name: Explore

on:
  schedule:
    - cron: "23 2 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  explore:
    strategy:
      fail-fast: false
      matrix:
        step: [test, random, go, browser, manual-site, compiled]
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      - run: rustup toolchain install
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version-file: package.json
      - if: matrix.step == 'browser' || matrix.step == 'manual-site'
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb
      # xtask fetches the older versions of Go with it.
      - if: matrix.step == 'go'
        uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          init-shell: none
      # Verifies the files that each step ignores.
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends strace
      - run: cargo xtask test --all --only ${{ matrix.step }}
