/** What the example shop suggests. This is data without imports from the window, so that tests can run it on a cluster. */
import type { Deployment } from '../../../main/api/generated/types.ts'
import type { ComponentName } from '../../../preload/contract/components.ts'
import { code, prose, type Prose } from '../../../main/text/marked-text.ts'

/** What a button does, in the order of these fields. */
export interface Action {
  readonly label: string
  /** Runs in the terminal. */
  readonly command?: string
  /** Switches the nodes of a zone. */
  readonly power?: { readonly zone: string; readonly isOn: boolean }
  /** Opens this Service's page in the user's browser. */
  readonly page?: { readonly namespace: string; readonly object: string; readonly port: number }
  /** A route, such as `map/application`. */
  readonly view?: string
  /** Opens the story of the command's call when it ends. */
  readonly tellsCall?: true
}

/** What tells whether a suggestion's fault is in force. */
export interface ShopState {
  deployment(name: string): Deployment | undefined
  isPoweredOff(zone: string): boolean
}

/** What a component's dashboard shows on Now while a suggestion takes effect. */
export interface Sight {
  readonly component: ComponentName
  readonly shows: Prose
}

export interface Suggestion extends Action {
  readonly id: string
  readonly title: string
  /** What to watch for. Names stand between backticks. */
  readonly watch: Prose
  readonly sights?: readonly Sight[]
  /** Ends the suggestion's fault. It takes the place of the suggestion's own action while it `isDue`. */
  readonly undo?: Action & { isDue(shop: ShopState): boolean }
  /** For a host that cannot open a port on the user's computer. */
  readonly withoutPorts?: Action & Pick<Suggestion, 'watch'>
}

const curl = 'curl --cacert ~/shop.crt https://shop.example'
const application = 'map/application'
const zone = 'orbit-1c'

export const suggestions: readonly Suggestion[] = [
  {
    id: 'open',
    title: 'Visit the shop',
    label: 'Open',
    page: { namespace: 'shop', object: 'service/storefront', port: 80 },
    watch:
      'The page opens in your browser, through a port forward. Buy something, and your order goes into the database.',
    withoutPorts: {
      label: 'Fetch',
      command: `${curl} -s | grep '<h[12]'`,
      watch: 'Opening the page in a browser needs the desktop app. Here, curl fetches it and shows its products.',
    },
  },
  {
    id: 'order',
    title: 'Follow one order',
    label: 'Order',
    command: `${curl}/orders -d product=telescope`,
    tellsCall: true,
    watch:
      'The order passes the Gateway and `storefront`. Then `orders` asks `catalogue` for the price, and writes to `database`.',
  },
  {
    id: 'rush',
    title: 'Start a rush of visitors',
    label: 'Start',
    command: 'kubectl -n visitors create job rush-$RANDOM --from=cronjob/rush',
    view: application,
    watch:
      'The rush lasts two minutes. Within a minute, the autoscaler adds `storefront` pods. It removes them afterwards.',
    sights: [
      { component: 'kube-proxy', shows: 'How the connections to `catalogue` spread over its pods' },
      { component: 'dns', shows: 'Which names are asked most, and by whom' },
      { component: 'kubelet', shows: 'What each node uses, against its requests' },
      { component: 'scheduler', shows: 'Where the new pods go' },
    ],
  },
  {
    id: 'cache',
    title: 'Take the cache away',
    label: 'Stop',
    command: 'kubectl -n shop scale deployment cache --replicas=0',
    view: application,
    watch: 'The calls to `cache` fail. Orders still succeed, because `catalogue` then asks the database.',
    sights: [{ component: 'kube-proxy', shows: 'The refused connections to `cache`' }],
    undo: {
      label: 'Bring it back',
      command: 'kubectl apply -f ~/workspace/shop/manifests/cache.yaml',
      isDue: (shop) => shop.deployment('cache')?.spec?.replicas === 0,
    },
  },
  {
    id: 'database',
    title: 'Delete the database’s pod',
    label: 'Delete',
    command: 'kubectl -n shop delete pod database-0',
    view: application,
    watch: 'No order can be placed for a few seconds. The new pod gets the same claim, so it has every earlier order.',
    sights: [{ component: 'controllers', shows: 'What the StatefulSet controller writes' }],
  },
  {
    id: 'backup',
    title: 'Back up the orders',
    label: 'Back up',
    command: 'kubectl -n shop create job backup-$RANDOM --from=cronjob/backup',
    view: application,
    watch: 'A Job copies the orders to the claim `backups`, in another zone. The CronJob does this every ten minutes.',
    sights: [
      { component: 'scheduler', shows: 'Where the Job’s pod goes, and how long that takes' },
      { component: 'etcd', shows: 'Which keys are written most' },
    ],
  },
  {
    id: 'policy',
    title: 'Make a forbidden call',
    label: 'Call',
    command: 'kubectl -n shop exec deploy/storefront -- nc -z -w 2 database 6379',
    tellsCall: true,
    watch: 'A NetworkPolicy drops the call. Only `catalogue`, `orders` and `backup` may reach the database.',
  },
  {
    id: 'zone',
    title: 'Power off a zone',
    label: 'Power off',
    power: { zone, isOn: false },
    view: 'map/cluster',
    watch: prose`Some visits fail for about 50 seconds, until the node of ${code(zone)} is NotReady. Then the other zones serve them all.`,
    sights: [
      { component: 'kubelet', shows: 'All nodes side by side' },
      { component: 'controllers', shows: 'Which controllers react, and what they write' },
    ],
    undo: { label: 'Power on', power: { zone, isOn: true }, isDue: (shop) => shop.isPoweredOff(zone) },
  },
  {
    id: 'bad-release',
    title: 'Release a bad version',
    label: 'Release',
    command: 'sh ~/workspace/shop/bad-release.sh',
    view: application,
    watch: 'The new `orders` pod crashes, so the rollout stops and the old pods keep serving. Problems shows why.',
    sights: [
      { component: 'kubelet', shows: 'The new pod’s restarts, on its node' },
      { component: 'runtime', shows: 'Its container’s starts and exits, on that node' },
    ],
    undo: {
      label: 'Roll back',
      command: 'kubectl apply -f ~/workspace/shop/manifests/orders.yaml',
      isDue: (shop) => shop.deployment('orders')?.spec?.template.spec?.containers[0]?.image?.endsWith(':bad') === true,
    },
  },
  {
    id: 'change',
    title: 'Change the headline',
    label: 'Release',
    command:
      "sed -i 's/a clear night/a starry night/' ~/workspace/shop/services/storefront/page.js && sh ~/workspace/shop/release.sh storefront",
    view: application,
    watch:
      'This edits one line, builds an image and rolls it out, and no visit fails. You can change any service in this way.',
    sights: [{ component: 'api-server', shows: 'Who writes what during a rollout' }],
  },
]
