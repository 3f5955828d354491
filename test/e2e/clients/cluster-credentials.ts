import { generateKeyPairSync, sign } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse } from 'yaml'
import { realKubectl } from '../../parity/real-tools.ts'
import { run } from '../support/lab-process.ts'

const pki = '/etc/kubernetes/pki'
const issuer = 'https://192.168.64.10:8443'
const bootstrapToken = 'abcdef.0123456789abcdef'
const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
const part = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url')
const claims = `${part({ alg: 'ES256', kid: 'one' })}.${part({ iss: issuer, aud: 'lab', sub: 'olga', exp: 4e9 })}`
const idToken = `${claims}.${sign('sha256', Buffer.from(claims), { key: privateKey, dsaEncoding: 'ieee-p1363' }).toString('base64url')}`

/** Builds the cluster anew with every kind of credential, and lets anonymous users do anything. */
export const setUpScript = `set -e
kubeadm reset -f >/dev/null 2>&1
mkdir -p ${pki} /srv/oidc/.well-known ~/.kube
test ! -d ~/own-ca || cp ~/own-ca/* ${pki}
echo file-token,bob,1001 >${pki}/tokens.csv
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN=issuer \\
  -addext subjectAltName=IP:192.168.64.10 -keyout /srv/oidc/key -out /srv/oidc/crt 2>/dev/null
cp /srv/oidc/crt ${pki}/issuer.crt
echo '${JSON.stringify({ issuer, jwks_uri: `${issuer}/keys` })}' >/srv/oidc/.well-known/openid-configuration
echo '${JSON.stringify({ keys: [{ kid: 'one', use: 'sig', ...publicKey.export({ format: 'jwk' }) }] })}' >/srv/oidc/keys
echo 'server { listen 8443 ssl; ssl_certificate /etc/nginx/conf.d/crt; ssl_certificate_key /etc/nginx/conf.d/key;
  root /etc/nginx/conf.d; default_type application/json; }' >/srv/oidc/issuer.conf
cat >/tmp/init.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
apiServer:
  extraArgs:
  - {name: token-auth-file, value: ${pki}/tokens.csv}
  - {name: oidc-issuer-url, value: "${issuer}"}
  - {name: oidc-client-id, value: lab}
  - {name: oidc-ca-file, value: ${pki}/issuer.crt}
  - {name: oidc-signing-algs, value: ES256}
END
kubeadm init --config /tmp/init.yaml >/dev/null
cp /etc/kubernetes/admin.conf ~/.kube/config
cat >/etc/kubernetes/manifests/issuer.yaml <<END
apiVersion: v1
kind: Pod
metadata: {name: issuer, namespace: kube-system}
spec:
  hostNetwork: true
  containers: [{name: nginx, image: nginx, volumeMounts: [{name: files, mountPath: /etc/nginx/conf.d}]}]
  volumes: [{name: files, hostPath: {path: /srv/oidc}}]
END
kubeadm token create ${bootstrapToken} >/dev/null
kubectl create clusterrolebinding anonymous --clusterrole cluster-admin --user system:anonymous >/dev/null
`

/** Waits until each token works on the node, so that a refusal at the port is the port's. Prints the credentials. */
export const readScript = `for token in file-token ${bootstrapToken} ${idToken}; do
  until curl -skf -o /dev/null -H "Authorization: Bearer $token" https://127.0.0.1:6443/api; do sleep 1; done
done
echo $(kubeadm token create)
until kubectl create token default; do sleep 1; done 2>/dev/null; echo; base64 -w0 /etc/kubernetes/admin.conf`

/** Tries each credential at the lab's port with the real kubectl. Gives the user's name, or how it was refused. */
export async function tryCredentials(kubeconfig: string, printed: string): Promise<Record<string, string>> {
  const [randomToken, accountToken, adminConf] = printed.trim().split(/\s+/).slice(-3)
  const lab = parse(readFileSync(kubeconfig, 'utf8'))
  const admin = parse(Buffer.from(adminConf, 'base64').toString())
  const { cluster } = lab.clusters[0]
  const folder = mkdtempSync(join(tmpdir(), 'orrery-credentials-'))
  const whoAmI = async (user: object, authority = cluster): Promise<string> => {
    const config = {
      clusters: [{ name: 'a', cluster: { ...authority, server: cluster.server } }],
      users: [{ name: 'a', user }],
      contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }],
      'current-context': 'a',
    }
    writeFileSync(join(folder, 'config'), JSON.stringify(config))
    const args = ['auth', 'whoami', '-o', 'jsonpath={.status.userInfo.username}', `--cache-dir=${folder}`]
    const { code, stdout, stderr } = await run(realKubectl(), args, { KUBECONFIG: join(folder, 'config') })
    if (code === 0) return stdout
    if (/someone else could know it.*Use the lab's kubeconfig/.test(stderr)) return 'refused with advice'
    return /Unauthorized|forbidden|do not have permission/i.test(stderr) ? 'refused' : stderr
  }
  try {
    return {
      "the lab's kubeconfig": await whoAmI(lab.users[0].user),
      'service account token': await whoAmI({ token: accountToken }),
      'token file': await whoAmI({ token: 'file-token' }),
      'bootstrap token': await whoAmI({ token: bootstrapToken }),
      'random bootstrap token': (await whoAmI({ token: randomToken })).replace(randomToken.slice(0, 6), 'ID'),
      OIDC: await whoAmI({ token: idToken }),
      'admin.conf': await whoAmI(admin.users[0].user, admin.clusters[0].cluster),
      "admin.conf with the lab's CA": await whoAmI(admin.users[0].user),
      'unknown token': await whoAmI({ token: 'unknown' }),
      // The API server ignores basic authentication, and without any user kubectl would prompt.
      'no credential': await whoAmI({ username: 'a', password: 'b' }),
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

export const trustedPort = {
  "the lab's kubeconfig": 'kubernetes-admin',
  'service account token': 'system:serviceaccount:default:default',
  'token file': 'bob',
  'bootstrap token': 'system:bootstrap:abcdef',
  'random bootstrap token': 'system:bootstrap:ID',
  OIDC: `${issuer}#olga`,
  'admin.conf': 'kubernetes-admin',
  "admin.conf with the lab's CA": 'kubernetes-admin',
  'unknown token': 'refused',
  'no credential': 'refused',
}

const advised = 'refused with advice'

export const defaultPort = { ...trustedPort, 'token file': advised, 'bootstrap token': advised, OIDC: advised }

/** What the cluster generates follows from the seed, except for the lab's first keys. */
export const seededPort = {
  ...defaultPort,
  'random bootstrap token': advised,
  'admin.conf': advised,
  "admin.conf with the lab's CA": advised,
}

/** The keys have left, but a token that is generated afterwards has not. */
export const copiedPort = {
  ...seededPort,
  'service account token': advised,
  'random bootstrap token': trustedPort['random bootstrap token'],
}
