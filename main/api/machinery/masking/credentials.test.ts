import { expect, test } from 'vitest'
import { credentialsIn, maskCredentials, maskCredentialWords } from './credentials.ts'
import { mask } from './text-mask.ts'

const plain = (marked: string): string => marked.replace(/[«»]/g, '')
const masked = (marked: string): string => marked.replace(/«[^]*?»/g, mask)
const wordsOf = (line: string): string[] => line.match(/(?:'[^']*'|\S)+/g)!.map((word) => word.replaceAll("'", ''))

// Only what stands between « and » is masked.
test.each([
  `curl -H 'Authorization: Bearer «abc»' -H 'Accept: text/plain' web`,
  `curl -sH 'authorization:«abc»' web`,
  `curl -H 'X-Api-Key: «abc»' -H 'X-Auth-Token: «abc»' -H 'apikey: «abc»' -H 'X-Canary: always' web`,
  `curl -H 'Cookie: theme=dark; session=«abc»; id=«a81f03bc»' web`,
  `curl -b sid=«abc» -b jar.txt --cookie=canary=always web`,
  `curl -u «jane:pw» -su«jane:pw» --oauth2-bearer «abc» web`,
  `curl jane:«pw»@web http://jane:«p@w»@web/ https://«a81f03bca81f03bc»@web`,
  `curl 'web/a?page=2&access_token=«abc»&key=«a81f03bc»&sort=name'`,
  `curl -d 'user=jane&password=«abc»&a=b' -d key=«a81f03bc» -d '{"user":"jane","token":"«a b»"}' web`,
  `wget --password «abc» --http-password=«abc» --header='Authorization: Basic «YTpi»' web`,
  `kubectl exec db -- redis-cli -a «abc» auth «abc»`,
  `kubectl exec db -- mysql -uroot -p«abc» shop`,
  `kubectl exec a -- sh -c 'PGPASSWORD=«abc» psql; mongosh -p «abc»'`,
  `kubectl run c --image=curlimages/curl -- -u «jane:pw» web`,
  `kubectl set env deploy/web API_KEY=«abc» JWT_SECRET=«abc» STRIPE_KEY=«a81f03bc» MODE=fast`,
  `kubectl create configmap a --from-literal=color=blue --from-literal=password=«abc»`,
  `helm install --set auth.password=«abc»,auth.username=jane --set=auth.existingSecret=db a b`,
  `kubeadm join --token «abcdef.0123456789abcdef» --certificate-key «a81f03bc» --discovery-token-ca-cert-hash sha256:a81f03`,
  `docker login -u jane -p «abc»`,
  `etcdctl --user «root:pw» get a`,
  'kubectl create token sa --duration 1h',
  'kubectl create secret tls web --key tls.key --cert tls.crt',
  'kubectl patch deployment mysql -p {}',
  'kubectl exec curl -- id -u 1000',
  'kubectl exec db -- mysql -u root -p shop',
  'kubectl get secret/db-password -o jsonpath={.data.password}',
  'kubectl set env deploy/db --from=secret/db PASSWORD_FILE=/run/pw ALLOW_EMPTY_PASSWORD=yes PWD=/root A_TOKEN=$(B)',
  'kubectl taint node a key=value1:NoSchedule',
  'docker run -u 1000:1000 --name mongo -p 27017:27017 mongo',
  'kube-apiserver --authorization-mode=Node,RBAC --enable-bootstrap-token-auth=true --token-auth-file=a.csv',
  'psql --no-password shop2024',
])('as words and as text: %s', (line) => {
  expect(maskCredentialWords(wordsOf(plain(line)))).toEqual(wordsOf(masked(line)))
  expect(maskCredentials(`It ran \`${plain(line)}\`.`)).toBe(`It ran \`${masked(line)}\`.`)
  expect(maskCredentials(masked(line))).toBe(masked(line))
})

test.each([
  'It reports: “unknown flag in --token=«hunter22» here”',
  'It calls postgres://app:«hunter22»@db/shop, and app:«pw»@tcp(db)/shop',
  String.raw`Invalid value: {"password":"«hunter22»"} in "{\"api_key\":\"«abc»\"}"`,
  'GET /pods/a/exec?command=curl&command=-u&command=«jane%3Apw»&command=web&stdout=true',
  'It sets DB_PASSWORD=«hunter22».',
  'It reports password: «hunter22», and stops',
  '> Authorization: Bearer «abc»\n< Set-Cookie: id=«a81f03bc»; Path=/; Max-Age=172800',
  'users:\n- user:\n    token: «abc»\n    client-key-data: «LS0t»',
  '- name: DB_PASSWORD\n  value: «abc»\n- name: MODE\n  value: fast',
  'a «eyJhbGciOi.eyJhdWQ.c2ln» b «-----BEGIN PRIVATE KEY-----\nabc\n-----END PRIVATE KEY-----» c',
  `CREATE USER a PASSWORD '«abc»'`,
  'DB_PW=«abc» DB_PASSWORD_PROD=«abc» login ${DB_PASSWORD:-«abc»} Server=db;Pwd=«abc»;',
  'It reads <password>«abc»</password>, { pwd: "«abc»" } and {"password":«4711»,"pass":12}',
  'HOME=/root\nPWD=/\nOLDPWD=/Users',
  'curl -H "Authorization: Bearer $TOKEN" -d "password=${PASSWORD}" web',
  'secretName: tls\nsecret: tls\nautomountServiceAccountToken: false\nkey: password',
  'Secret api-token: created',
  'MountVolume.SetUp failed for volume "db-secret" : secret "db" not found',
  'pull access denied, or may require authorization: server message: insufficient_scope: authorization failed',
  'invalid bearer token: expired. Basic authentication failed (using password: YES)',
  'Event client.17f3a2b4c5d6e7f8 names docker://nginx@sha256:a81f and ssh://git@example.com',
  '{"key":"node-role.kubernetes.io/control-plane"} GET /api/v1/pods?labelSelector=a&continue=a81f03bc',
])('in text: %s', (text) => expect(maskCredentials(plain(text))).toBe(masked(text)))

test('a word is one value, whatever spaces it has', () => {
  expect(maskCredentialWords(['helm', '--set=auth.password=two words'])[1]).toBe(`--set=auth.password=${mask}`)
})

test('the values leave out what is not secret', () => {
  expect(credentialsIn(wordsOf(`curl -u jane:pw -H 'Authorization: Bearer abc' web`))).toEqual(['pw', 'abc'])
})
