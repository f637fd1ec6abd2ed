#!/usr/bin/env bash
# Uses the site that `packaging/build.sh site` has built, in headless Chromium, or with `BROWSER_UNDER_TEST=firefox-esr` in Firefox.
#
#   playground/test.sh page                     the tests of the page
#   playground/test.sh corpus COMMAND FILE...   compares its verdicts with those of the command
#   playground/test.sh measure FOLDER           prints its times, and saves screenshots
set -euo pipefail
cd "$(dirname "$0")/.."
source packaging/tools.sh

export SITE=$target/dist/site
[[ -f playground/tests/${1:-}.ts ]] || fail "name \`page\`, \`corpus\` or \`measure\`"
[[ -f $SITE/playground/checker.wasm ]] || fail "there is no site; \`packaging/build.sh site\` builds it"
browser=${BROWSER_UNDER_TEST:-chromium}
command -v "$browser" >/dev/null || fail "\`$browser\` is missing; on Debian, \`apt install $browser\` installs it"

# The program lies where Node.js finds the packages.
program=playground/node_modules/.cache/$1.mjs
playground/node_modules/.bin/esbuild "playground/tests/$1.ts" --bundle --platform=node --format=esm --packages=external --log-level=warning --outfile="$program"
node --test-reporter spec "$program" "${@:2}"
