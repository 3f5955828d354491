import type { OptionTable } from '../../lib/option-table.ts'

const error: OptionTable['error'] = (problem, name, command) => {
  const text =
    problem === 'missing-value'
      ? `option '${name}' requires an argument`
      : name.includes('=')
        ? `unknown variable '${name.slice(2)}'`
        : `unknown option '${name}'`
  return `${command}: [ERROR] ${text}.\n`
}

const simulated = '-h,--host= -P,--port= -u,--user= -p[=],--password[=] -s,--silent -V,--version --ssl-mode='
const noEffect = `--no-defaults --protocol= -S,--socket= -C,--compress[=] --compression-algorithms= --connect-timeout=
  --zstd-compression-level= --character-sets-dir= --default-character-set= --default-auth= --plugin-dir= -b,--no-beep
  --enable-cleartext-plugin --get-server-public-key --server-public-key-path= --debug-check --skip-ssl,--disable-ssl
  --skip-ssl-verify-server-cert,--disable-ssl-verify-server-cert --no-login-paths`
const notSimulated = `--defaults-file= --defaults-extra-file= --defaults-group-suffix= --login-path= --print-defaults
  --bind-address= -#[=],--debug[=] --password1[=] --password2[=] --password3[=] --ssl[=] --ssl-ca= --ssl-capath=
  --ssl-cert= --ssl-cipher= --ssl-key= --ssl-crl= --ssl-crlpath= --ssl-fips-mode= --ssl-session-data=
  --ssl-session-data-continue-on-failed-reuse --ssl-verify-server-cert[=] --tls-version= --tls-ciphersuites=
  --tls-sni-servername= -E,--vertical -f,--force -v,--verbose --show-warnings`

/** The options of MySQL's and MariaDB's clients together. */
export const mysqlOptions: OptionTable = {
  simulated: `${simulated} -D,--database= -e,--execute= -N,--skip-column-names,--disable-column-names -B,--batch -t,--table`,
  noEffect: `${noEffect} --auto-rehash -A,--no-auto-rehash,--skip-auto-rehash --binary-mode -c,--comments --skip-comments
    --commands --column-names --histignore= -i,--ignore-spaces --line-numbers --local-infile[=] -n,--unbuffered -q,--quick
    -r,--raw --reconnect --skip-reconnect --skip-pager --max-allowed-packet= --net-buffer-length= --sigint-ignore
    --connect-expired-password --progress-reports --quick-max-column-width= --sandbox --secure-auth --system-command`,
  notSimulated: `${notSimulated} --auto-vertical-output --binary-as-hex --column-type-info -T,--debug-info --delimiter=
    -G,--named-commands --init-command= --init-command-add= --dns-srv-name= -H,--html -X,--xml -L,--skip-line-numbers
    -o,--one-database --pager[=] --prompt= --tee= -U,--safe-updates,--i-am-a-dummy -w,--wait --select-limit=
    --max-join-size= -j,--syslog --network-namespace= --load-data-local-dir= --oci-config-file= --telemetry-client
    --authentication-oci-client-config-profile= --authentication-openid-connect-client-id-token-file= --register-factor=
    --plugin-authentication-webauthn-client-preserve-privacy --plugin-authentication-webauthn-device= --server-arg=
    --abort-source-on-error --print-query-on-error`,
  help: '-?,-I,--help',
  exitCode: 2,
  error,
}

export const mysqladminOptions: OptionTable = {
  simulated,
  noEffect: `${noEffect} --shutdown-timeout= -l,--local`,
  notSimulated: `${notSimulated} -c,--count= -i,--sleep= -r,--relative -w[=],--wait[=] --debug-info --wait-for-all-slaves`,
  help: '-?,--help',
  exitCode: 2,
  error,
}

/** The commands of mysqladmin other than `ping`, `status` and `version`. */
export const missingAdminCommands = `create debug drop extended-status flush-hosts flush-logs flush-privileges flush-status
  flush-tables flush-threads kill old-password password proc processlist refresh reload shutdown start-replica start-slave
  stop-replica stop-slave variables`
