import { expect, test } from 'vitest'
import { scrubber } from './scrub.ts'

const { text } = scrubber([], '/etc/orrery/labs/mine')
const command = (...argv: string[]): string => scrubber(argv).argv.join(' ')

test.each([
  ['kubectl --kubeconfig /home/jane/.kube/config get pods', 'kubectl --kubeconfig …/config get pods'],
  ['--kubeconfig=/srv/acme/prod.yaml', '--kubeconfig=…/prod.yaml'],
  ['-f/Users/jane/app.yaml -n shop', '-f…/app.yaml -n shop'],
  ['the path "/Users/Jane Doe/My Work/app.yaml" does not exist', 'the path "…/app.yaml" does not exist'],
  ["open /Users/o'brien/app.yaml: no such file", 'open …/app.yaml: no such file'],
  [String.raw`open C:\Users\Jane Doe\OneDrive - Acme\app.yaml: denied`, 'open …/app.yaml: denied'],
  [String.raw`"C:\\Users\\jane\\app.yaml"`, '"…/app.yaml"'],
  [String.raw`\\server\jane\app.yaml and D:/work/b.yaml`, '…/app.yaml and …/b.yaml'],
  ['file:///home/jane/chart ~/acme/a.yaml ../../jane/b.yaml', '…/chart …/a.yaml …/b.yaml'],
  ['It reads /home/jane. Then /Users/Jane Doe is read.', 'It reads ~. Then ~ is read.'],
  ['/home/jürgen/ has /tmp/a.yaml for deployment/web', '~ has …/a.yaml for deployment/web'],
  ['/etc/orrery/labs/mine/kubeconfig', '…/kubeconfig'],
])('a path of the computer keeps only its name: %s', (raw, shown) => expect(text(raw)).toBe(shown))

test.each([
  'The kubelet reads /etc/kubernetes/manifests/etcd.yaml and /var/lib/kubelet/config.yaml.',
  'GET /healthz on pod/web fails, and so does /apis/apps/v1/deployments.',
  'It calls http://web.shop:8080/cart/items from 10.0.0.0/24, with registry.k8s.io/team/app:1.2 and 2/3 ready.',
  'MountVolume.SetUp failed for volume "db-secret" : secret "db" not found',
  'Secret api-token: created',
])('what is the cluster’s stays: %s', (sentence) => expect(text(sentence)).toBe(sentence))

test.each([
  'It reports: “unknown flag in --token=hunter22 here”',
  'It calls postgres://app:hunter22@db/shop',
  'Invalid value: {"password":"hunter22"}',
  'curl -H "Authorization: Bearer hunter22"',
  'sh -c mysql -uroot -phunter22',
  'DB_PASSWORD=hunter22',
])('a quoted credential is masked: %s', (sentence) => expect(text(sentence)).not.toContain('hunter22'))

test('a command keeps its shape without its credentials', () => {
  expect(command('kubectl', '--token', 'abc', 'get', 'pods')).toBe('kubectl --token •••••• get pods')
  expect(command('curl', '-u', 'jane:pw', 'web')).toBe('curl -u •••••• web')
  expect(command('redis-cli', '-a', 'pw', 'ping')).toBe('redis-cli -a •••••• ping')
  expect(command('helm', 'install', '--set=auth.password=two words')).toBe('helm install --set=auth.password=••••••')
  expect(command('kubectl', 'patch', 'svc', 'web', '-p', '{}')).toBe('kubectl patch svc web -p {}')
})

test('an error that repeats a typed credential loses it too', () => {
  const { text: own } = scrubber(['kubectl', 'set', 'env', 'deploy/web', 'API_KEY=hunter22'])
  expect(own('It reports: “hunter22 is not valid”')).toBe('It reports: “•••••• is not valid”')
})

test('characters that XML forbids, or that reorder text, are dropped', () => {
  expect(text('a\u001b\nb\u202ec\ud800d')).toBe('a b c d')
})
