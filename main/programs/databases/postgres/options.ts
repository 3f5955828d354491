import type { OptionTable } from '../../lib/option-table.ts'

const error: OptionTable['error'] = (problem, name, command) => {
  const isLong = name.startsWith('--')
  const text =
    problem === 'missing-value'
      ? `option requires an argument -- '${name.replace(/^--?/, '')}'`
      : isLong
        ? `unrecognized option '${name}'`
        : `invalid option -- '${name.slice(1)}'`
  return `${command}: ${text}\n${command}: hint: Try "${command} --help" for more information.\n`
}

const connection = '-h,--host= -p,--port= -U,--username= -d,--dbname= -q,--quiet'

export const psqlOptions: OptionTable = {
  simulated: `${connection} -c,--command= -f,--file= -l,--list -v,--set,--variable= -V,--version -1,--single-transaction
    -A,--no-align --csv -F,--field-separator= -P,--pset= -t,--tuples-only -x,--expanded -W,--password`,
  noEffect: '-X,--no-psqlrc -n,--no-readline -w,--no-password',
  notSimulated: `-a,--echo-all -b,--echo-errors -e,--echo-queries -E,--echo-hidden -L,--log-file= -o,--output=
    -s,--single-step -S,--single-line -H,--html -R,--record-separator= -T,--table-attr= -z,--field-separator-zero
    -0,--record-separator-zero`,
  help: '-?,--help[=]',
  error,
}

export const pgIsReadyOptions: OptionTable = {
  simulated: connection,
  noEffect: '-t,--timeout=',
  notSimulated: '-V,--version',
  help: '-?,--help',
  exitCode: 3,
  error,
}

/** The server's options. `--NAME=VALUE` is read as `-c NAME=VALUE`. */
export const postgresOptions: OptionTable = {
  simulated: '-B= -c= -D= -h= -k= -N= -p= -S= -V,--version',
  noEffect: '-F -i -f= -n -P -T -W=',
  notSimulated: '-C= -d= -e -l -s -O -t= -E -j -r= --describe-config --single --boot --check',
  help: '-?,--help',
  exact: true,
  error,
}

/** The backslash commands of psql 18, without their `S`, `x` and `+` suffixes. */
export const metaCommands = `! ? a bind bind_named C c cd close_prepared connect conninfo copy copyright crosstabview d dA
  da dAc dAf dAo dAp db dC dc dconfig dD dd ddp dE des det deu dew dF df dfa dfn dfp dft dfw dFd dFp dFt dg di dL dl dm dn
  dO do dP dPi dPn dPt dp drds drg dRp dRs ds dT dt du dv dX dx dy e echo edit ef elif else encoding endif endpipeline
  errverbose ev f flush flushrequest g gdesc getenv getresults gexec gset gx H h help html i if include include_relative
  ir l list lo_export lo_import lo_list lo_unlink o out p parse password print prompt pset q qecho quit r reset restrict s
  sendpipeline set setenv sf startpipeline sv syncpipeline T t timing unrestrict unset w warn watch write x z`
