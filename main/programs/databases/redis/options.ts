import type { OptionTable } from '../../lib/option-table.ts'

export const redisCliOptions: OptionTable = {
  simulated: '-h= -p= -a,--pass= --user= -u= -n= -r= -i= -3 -e --raw --no-raw --no-auth-warning -v,--version',
  noEffect: '-t= -2 -4 -c --name= --verbose --show-pushes=',
  notSimulated: `-s= --askpass -6 -x -X= -d= -D= --tls --sni= --cacert= --cacertdir= --insecure --cert= --key=
    --tls-ciphers= --tls-ciphersuites= --quoted-input --csv --json --quoted-json --stat --latency --latency-history
    --latency-dist --vset-recall= --vset-recall-count= --vset-recall-ef= --vset-recall-ele= --lru-test= --replica
    --slave --rdb= --functions-rdb= --pipe --pipe-timeout= --bigkeys --memkeys --memkeys-samples= --keystats
    --keystats-samples= --cursor= --top= --hotkeys --scan --pattern= --count= --quoted-pattern= --intrinsic-latency=
    --eval= --ldb --ldb-sync-mode --cluster=`,
  exact: true,
  error: (_, name) => `Unrecognized option or bad number of args for: '${name}'\n`,
}
