import type { OptionTable } from '../lib/option-table.ts'

function pipTable(simulated: string, noEffect: string, notSimulated: string): OptionTable {
  return {
    simulated: `-q,--quiet -V,--version ${simulated}`,
    noEffect: `--isolated -v,--verbose --no-input --keyring-provider= --proxy= --retries= --timeout,--default-timeout=
      --exists-action= --trusted-host= --cert= --client-cert= --cache-dir= --no-cache-dir --disable-pip-version-check
      --no-color --no-python-version-warning --use-feature= --use-deprecated= --resume-retries= --debug ${noEffect}`,
    notSimulated: `--require-virtualenv --python= --log= ${notSimulated}`,
    help: '-h,--help',
    exitCode: 2,
    error: (problem, name) =>
      `\nUsage:   \n  pip <command> [options]\n\n${
        {
          unknown: `no such option: ${name}`,
          ambiguous: `ambiguous option: ${name}`,
          'missing-value': `${name} option requires 1 argument`,
          'unexpected-value': `${name} option does not take a value`,
        }[problem]
      }\n`,
  }
}

const index = '-i,--index-url= --extra-index-url= -f,--find-links= --pre'

export const pipOptions = pipTable('', '', '')

export const pipCommandOptions: ReadonlyMap<string, OptionTable> = new Map([
  [
    'install',
    pipTable(
      '-r,--requirement= --user -t,--target= --prefix= --break-system-packages',
      `${index} -U,--upgrade --upgrade-strategy= --force-reinstall -I,--ignore-installed --ignore-requires-python
        --no-deps --no-build-isolation --use-pep517 --check-build-dependencies -C,--config-settings= --global-option=
        --compile --no-compile --no-warn-script-location --no-warn-conflicts --no-binary= --only-binary= --prefer-binary
        --progress-bar= --root-user-action= --no-clean --src=`,
      `-c,--constraint= -e,--editable= --dry-run --platform= --python-version= --implementation= --abi= --root=
        --require-hashes --report= --no-index --group=`,
    ),
  ],
  [
    'list',
    pipTable(
      '',
      `${index} -l,--local --exclude-editable --include-editable --no-index`,
      '-o,--outdated -u,--uptodate -e,--editable --user --path= --format= --not-required --exclude=',
    ),
  ],
  ['freeze', pipTable('', '-l,--local --exclude-editable', '-r,--requirement= --user --path= --all --exclude=')],
])

export const otherPipCommands =
  'download uninstall inspect show check config search cache index wheel hash completion debug lock'.split(' ')
