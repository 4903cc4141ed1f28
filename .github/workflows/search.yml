# Spreads a search for what could go wrong in a run over several machines, and merges what they find. Start it by hand,
# under Actions. docs/futures.md says the rest.
name: Search

on:
  workflow_dispatch:
    inputs:
      run:
        description: A scenario file of this repository, or a link
        required: true
      of:
        description: What you fear, such as "kept c1 is no"
        default: failure
      after:
        description: The moment from which on faults happen
        default: 0s
      faults:
        description: The faults that are allowed, such as "crashes,cuts"; empty for the usual ones
      from:
        description: The first seed
        default: "1"
      seeds:
        description: How many futures each machine tries
        default: "100000"

permissions:
  contents: read

jobs:
  search:
    strategy:
      fail-fast: false
      matrix:
        machine: [0, 1, 2, 3, 4, 5, 6, 7]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      - run: rustup toolchain install
      - run: cargo build --release --locked --package lockstep-core --features cli --bin lockstep
      - name: Try this machine's seeds
        # What people type reaches the shell as variables, never as part of the script.
        env:
          RUN: ${{ inputs.run }}
          OF: ${{ inputs.of }}
          AFTER: ${{ inputs.after }}
          FAULTS: ${{ inputs.faults }}
          FROM: ${{ inputs.from }}
          SEEDS: ${{ inputs.seeds }}
          MACHINE: ${{ matrix.machine }}
        # Exit code 1 is a find, which the last job tells.
        run: |
          first=$(jq -n '(env.FROM | tonumber) + (env.MACHINE | tonumber) * (env.SEEDS | tonumber)')
          target/release/lockstep random "$RUN" --of "$OF" --after "$AFTER" ${FAULTS:+--faults "$FAULTS"} \
            --from "$first" --seeds "$SEEDS" --for 3600s > "search-$MACHINE.ndjson" || [ $? -eq 1 ]
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: search-${{ matrix.machine }}
          path: search-*.ndjson

  merge:
    needs: search
    # A machine that broke down does not hide what the others found.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          merge-multiple: true
      - name: List the finds, the shortest first, and fail if there is one
        run: |
          jq --slurp --raw-output '
            map(select(.type == "found" or .type == "nothing"))
            | (map(select(.type == "found")) | unique_by(.link) | sort_by(.needed | length)) as $finds
            | "\($finds | length) found in \(map(.seeds) | add) futures. To go on, begin with seed \(map(.next) | max).",
              ($finds[] | "- seed \(.seed), \(.needed | length) choices: `\(.link)`")
          ' search-*.ndjson >> "$GITHUB_STEP_SUMMARY"
          jq --slurp --exit-status 'all(.type != "found")' search-*.ndjson
