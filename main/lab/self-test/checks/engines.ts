import { expectEqual, type Check, type CheckContext } from './context.ts'

export const jq: Check = async (context) => {
  expectEqual(await context.onNode('running jq', `echo '[6, 7]' | jq '.[0] * .[1]'`), '42')
}

export const quickJs: Check = async (context) => {
  await context.runPod('node', '--image=node -- sleep 1d')
  expectEqual(await context.onNode('running node', `kubectl exec node -- node -e 'console.log(6 * 7)'`), '42')
}

export const sqlite: Check = (context) =>
  query(context, 'mysql', 'MYSQL_ALLOW_EMPTY_PASSWORD=yes', 'mysql -h 127.0.0.1 -N -e')

export const pglite: Check = (context) =>
  query(context, 'postgres', 'POSTGRES_HOST_AUTH_METHOD=trust', 'psql -h 127.0.0.1 -U postgres -At -c')

async function query(context: CheckContext, image: string, variable: string, client: string): Promise<void> {
  // The server starts to listen a while after its container has started.
  const script = `kubectl run ${image} --image=${image} --env=${variable} > /dev/null || exit
    for attempt in $(seq 30); do
      sleep 4
      answer=$(kubectl exec ${image} -- ${client} 'select 6 * 7' 2>&1) && echo "$answer" && exit 0
    done
    kubectl logs ${image} --tail=4; echo "$answer"; exit 1`
  expectEqual(await context.onNode(`querying ${image}`, script), '42')
}
