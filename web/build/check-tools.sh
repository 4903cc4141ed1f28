# Stops a build that would fail only after minutes of compiling: Trunk.toml runs this first.
set -eu

lacks() {
  echo "The page's build needs $1. Run \`cargo xtask tools\`, and then the line that it prints." >&2
  exit 1
}

[ -d node_modules/quickjs-wasi ] || lacks "its npm packages"
[ "$TRUNK_PROFILE" != release ] || command -v wasm-split-cli >/dev/null || lacks wasm-split-cli
