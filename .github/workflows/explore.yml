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
      - if: matrix.step == 'browser' || matrix.step == 'manual-site'
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb
      # Verifies the files that each step ignores.
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends strace
      - run: cargo xtask test --all --only ${{ matrix.step }}
