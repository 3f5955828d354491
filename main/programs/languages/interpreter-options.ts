import type { OptionTable } from '../lib/option-table.ts'

export const pythonOptions: OptionTable = {
  simulated: '-c= -m= -u -V,--version -O -E -I',
  noEffect: '-b -B -d -q -R -s -W= -X= --check-hash-based-pycs=',
  notSimulated: '-i -P -S -v -x --help-env --help-xoptions --help-all',
  help: '-h,-?,--help',
  exitCode: 2,
  exact: true,
  error: (problem, name, command) =>
    `${problem === 'missing-value' ? `Argument expected for the ${name} option` : name.startsWith('--') ? `unknown option ${name}` : `Unknown option: ${name}`}\n` +
    `usage: ${command} [option] ... [-c cmd | -m mod | file | -] [arg] ...\nTry \`python -h' for more information.\n`,
}

export const httpServerOptions: OptionTable = {
  simulated: '-b,--bind= -d,--directory=',
  notSimulated: '--cgi -p,--protocol= --tls-cert= --tls-key= --tls-password-file=',
  help: '-h,--help',
  exitCode: 2,
  error: (problem, name) =>
    `server.py: error: ${problem === 'missing-value' ? `argument ${name}: expected one argument` : `unrecognized arguments: ${name}`}\n`,
}

export const flaskOptions: OptionTable = {
  simulated: '-A,--app= --debug --no-debug',
  notSimulated: '-e,--env-file= --version',
  exitCode: 2,
  exact: true,
  error: (problem, name) =>
    `Error: ${problem === 'missing-value' ? `Option '${name}' requires an argument` : `No such option '${name}'`}.\n`,
}

export const flaskRunOptions: OptionTable = {
  ...flaskOptions,
  simulated: '-h,--host= -p,--port= --debug --no-debug --reload --debugger',
  noEffect: '--no-reload --no-debugger --with-threads --without-threads --extra-files= --exclude-patterns=',
  notSimulated: '--cert= --key=',
}

export const perlOptions: OptionTable = {
  simulated: '-e= -E= -l -d -M,-m= -v,--version',
  noEffect: '-w -W -X -f -I= -t -T -U',
  notSimulated: '-0 -a -C -c -D -F -g -i -n -p -s -S -u -V -x',
  help: '-h,--help',
  exitCode: 29,
  exact: true,
  error: (problem, name) =>
    problem === 'missing-value'
      ? `No code specified for ${name}.\n`
      : `Unrecognized switch: ${name}  (-h will show valid options).\n`,
}

export const nodeOptions: OptionTable = {
  simulated: '-e,--eval= -p,--print= -v,--version -r,--require= --max-old-space-size= --max-semi-space-size=',
  noEffect: `--no-warnings --no-deprecation --trace-warnings --trace-deprecation --pending-deprecation --disable-warning=
    --enable-source-maps --dns-result-order= --use-openssl-ca --use-bundled-ca --openssl-legacy-provider --harmony`,
  notSimulated: `--abort-on-uncaught-exception --allow-addons --allow-child-process --allow-fs-read=
    --allow-fs-write= --allow-wasi --allow-worker --build-snapshot --build-snapshot-config= -c,--check
    --completion-bash -C,--conditions= --cpu-prof --cpu-prof-dir= --cpu-prof-interval= --cpu-prof-name=
    --diagnostic-dir= --disable-proto= --disable-wasm-trap-handler --disallow-code-generation-from-strings
    --enable-etw-stack-walking --enable-fips --env-file= --env-file-if-exists= --experimental-default-type=
    --experimental-eventsource --experimental-import-meta-resolve --loader,--experimental-loader=
    --experimental-network-imports --experimental-network-inspection --experimental-permission --experimental-policy=
    --experimental-print-required-tla --experimental-sea-config= --experimental-test-coverage
    --experimental-test-module-mocks --experimental-vm-modules --experimental-wasm-modules --experimental-websocket
    --expose-gc --force-context-aware --force-fips --force-node-api-uncaught-exceptions-policy --frozen-intrinsics
    --heap-prof --heap-prof-dir= --heap-prof-interval= --heap-prof-name= --heapsnapshot-near-heap-limit=
    --heapsnapshot-signal= --huge-max-old-generation-size --icu-data-dir= --import= --input-type=
    --insecure-http-parser --inspect[=] --inspect-brk[=] --debug-port[=],--inspect-port[=] --inspect-publish-uid=
    --inspect-wait[=] -i,--interactive --interpreted-frames-native-stack --jitless --max-http-header-size=
    --network-family-autoselection-attempt-timeout= --no-addons --no-experimental-detect-module
    --no-experimental-fetch --no-experimental-global-customevent --no-experimental-global-webcrypto
    --no-experimental-repl-await --no-experimental-require-module --no-extra-info-on-fatal-exception
    --no-force-async-hooks-checks --no-global-search-paths
    --enable-network-family-autoselection,--no-network-family-autoselection --node-memory-debug --openssl-config=
    --openssl-shared-config --policy-integrity= --preserve-symlinks --preserve-symlinks-main --prof --prof-process
    --redirect-warnings= --report-compact --report-directory,--report-dir= --report-exclude-network --report-filename=
    --report-on-fatalerror --report-on-signal --report-signal= --report-uncaught-exception
    --secure-heap= --secure-heap-min= --snapshot-blob= --test --test-concurrency= --test-force-exit
    --test-name-pattern= --test-only --test-reporter= --test-reporter-destination= --test-shard= --test-timeout=
    --throw-deprecation --title= --tls-cipher-list= --tls-keylog= --tls-max-v1.2 --tls-max-v1.3 --tls-min-v1.0
    --tls-min-v1.1 --tls-min-v1.2 --tls-min-v1.3 --trace-atomics-wait
    --trace-event-categories= --trace-event-file-pattern= --trace-exit --trace-promises --trace-require-module=
    --trace-sigint --trace-sync-io --trace-tls --trace-uncaught --track-heap-objects --unhandled-rejections=
    --use-largepages= --v8-options --v8-pool-size= --watch --watch-path= --watch-preserve-output --zero-fill-buffers`,
  help: '-h,--help',
  exitCode: 9,
  exact: true,
  error: (problem, name, command) =>
    `${command}: ${problem === 'missing-value' ? `${name} requires an argument` : `bad option: ${name}`}\n`,
}

/** Families of flags that belong to V8, or that differ between Node's releases. */
export const nodeFlagFamilies =
  /^--(?:no-)?(?:experimental|harmony|trace|max|min|stack|gc|optimize|expose|allow|permission|run)\b/
