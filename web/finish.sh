# Completes the page that Trunk has staged: Trunk.toml runs this after each build.
set -eu

# Only the published page is split into chunks and has its style sheets joined.
if [ "$TRUNK_PROFILE" = release ]; then
  node web/split.mjs
  node web/join-styles.mjs
fi
node web/bundle-film.mjs
node web/write-licenses.mjs
node web/list-files.mjs

# The page links to Raft's source code. Any host serves a .txt file as text, and the byte order mark declares UTF-8.
mkdir -p "$TRUNK_STAGING_DIR/source"
for file in core/src/raft/*.rs; do
  { printf '\357\273\277'; cat "$file"; } > "$TRUNK_STAGING_DIR/source/$(basename "$file").txt"
done
