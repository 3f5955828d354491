import { createHash, createPublicKey, X509Certificate } from 'node:crypto'
import { beforeAll, describe, expect, it } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

/** The tests share a client container and an nginx whose certificate is signed by a CA created with `openssl`. */
describe('TLS between containers', () => {
  const node = new NodeUnderTest()
  let client = ''
  let server = ''
  let web = ''
  const sh = (script: string): ReturnType<typeof node.exec> => node.exec(client, 'sh', '-c', script)
  const made =
    'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /ca.key -out /ca.crt -days 100 -subj "/O=Lab/CN=Lab CA"'

  beforeAll(async () => {
    client = (await node.run('nicolaka/netshoot', { command: ['sleep', '100000'] })).containerId
    expect(
      (
        await sh(
          `${made} && openssl req -new -newkey ec -nodes -keyout /web.key -subj /CN=web -out /web.csr && printf 'subjectAltName=DNS:web,DNS:*.apps.test\\nextendedKeyUsage=serverAuth' > /ext`,
        )
      ).code,
    ).toBe(0)
    expect(
      await sh(
        'openssl x509 -req -in /web.csr -CA /ca.crt -CAkey /ca.key -CAcreateserial -days 10 -extfile /ext -out /web.crt',
      ),
    ).toMatchObject({ code: 0, err: 'Certificate request self-signature ok\nsubject=CN = web\n' })
    const [ca, certificate, key] = [
      (await sh('cat /ca.crt')).out,
      (await sh('cat /web.crt')).out,
      (await sh('cat /web.key')).out,
    ]
    const site = `server { listen 80; listen 443 ssl; server_name web; ssl_certificate /tls.crt; ssl_certificate_key /tls.key; ssl_client_certificate /ca.crt; ssl_verify_client optional; location / { return 200 "$scheme $ssl_server_name $ssl_client_verify"; } }`
    const files = Object.entries({
      '/tls.crt': certificate,
      '/tls.key': key,
      '/ca.crt': ca,
      '/etc/nginx/conf.d/default.conf': site,
      '/etc/nginx/conf.d/guarded.conf':
        'server { listen 443; server_name guarded; ssl_client_certificate /ca.crt; ssl_verify_client on; }',
    }).map(([path, text]) => `cat > ${path} <<'END'\n${text}\nEND`)
    const run = await node.run('nginx', { command: ['sh', '-c', `${files.join('\n')}\nexec nginx -g 'daemon off;'`] })
    server = run.containerId
    web = run.ip
    await node.kernel.runFor(1_000)
    node.names = { web, 'a.apps.test': web, other: web, guarded: web }
  })

  it('makes certificates that the real OpenSSL takes', async () => {
    const [ca, certificate] = [
      new X509Certificate((await sh('cat /ca.crt')).out),
      new X509Certificate((await sh('cat /web.crt')).out),
    ]
    expect(certificate.verify(ca.publicKey)).toBe(true)
    expect(certificate.checkHost('web')).toBe('web')
    // The CA public key hash that `kubeadm join --discovery-token-ca-cert-hash` takes.
    const hash = await sh(
      "openssl x509 -pubkey -in /ca.crt -noout | openssl pkey -pubin -outform der | openssl dgst -sha256 -hex | sed 's/^.* //'",
    )
    expect(hash.out.trim()).toBe(
      createHash('sha256')
        .update(
          createPublicKey(ca.publicKey.export({ type: 'spki', format: 'pem' })).export({ type: 'spki', format: 'der' }),
        )
        .digest('hex'),
    )
    expect((await sh('openssl verify -CAfile /ca.crt /web.crt; openssl verify /web.crt')).out).toBe('/web.crt: OK\n')
    expect((await sh('openssl x509 -in /web.crt -noout -subject -issuer -ext subjectAltName')).out).toBe(
      'subject=CN = web\nissuer=O = Lab, CN = Lab CA\nX509v3 Subject Alternative Name: \n    DNS:web, DNS:*.apps.test\n',
    )
  })

  it.each<[string, number, string | RegExp]>([
    ['--cacert /ca.crt https://web', 0, 'https web NONE'],
    ['--cacert /ca.crt --cert /ca.crt --key /ca.key https://a.apps.test', 0, 'https a.apps.test SUCCESS'],
    ['-k https://other', 0, 'https other NONE'],
    ['-k https://guarded', 0, /No required SSL certificate was sent/],
    ['https://web', 60, /^curl: \(60\) SSL certificate problem: unable to get local issuer certificate\n/],
    [
      '--cacert /ca.crt https://other',
      60,
      /^curl: \(60\) SSL: no alternative certificate subject name matches target hostname 'other'\n/,
    ],
    ['--cacert /nowhere https://web', 77, 'curl: (77) error adding trust anchors from file: /nowhere\n'],
    [
      '--cacert /ca.crt --cert /web.crt --key /ca.key https://web',
      58,
      "curl: (58) unable to set private key file: '/ca.key' type PEM\n",
    ],
    ['https://web:80', 35, 'curl: (35) TLS connect error: error:0A00010B:SSL routines::wrong version number\n'],
    ['http://web:443', 0, /The plain HTTP request was sent to HTTPS port/],
  ])('curl %s', async (words, code, said) => {
    const answer = await sh(`curl -sS ${words}`)
    expect(answer.code).toBe(code)
    if (typeof said === 'string') expect(answer.out + answer.err).toBe(said)
    else expect(answer.out + answer.err).toMatch(said)
  })

  it('shows the handshake to s_client', async () => {
    const shown = await sh('openssl s_client -connect web:443 -CAfile /ca.crt </dev/null')
    expect(shown.out).toMatch(/Certificate chain\n 0 s:CN = web\n {3}i:O = Lab, CN = Lab CA\n/)
    expect(shown.out).toContain('Verify return code: 0 (ok)')
    expect(
      (
        await sh(
          "printf 'GET / HTTP/1.0\\r\\n\\r\\n' | openssl s_client -connect web:443 -servername web -quiet 2>/dev/null",
        )
      ).out,
    ).toMatch(/https web NONE$/)
  })

  it('stays with its certificate until it is told to read it again, and then says what is wrong', async () => {
    await node.exec(
      server,
      'sh',
      '-c',
      'openssl req -x509 -newkey ec -nodes -keyout /tls.key -out /tls.crt -subj /CN=new 2>/dev/null',
    )
    expect((await sh('curl -sS --cacert /ca.crt https://web')).code).toBe(0)
    await node.exec(server, 'nginx', '-s', 'reload')
    await node.kernel.runFor(500)
    expect((await sh('curl -sS --cacert /ca.crt https://web')).err).toContain(
      'SSL certificate problem: self-signed certificate\n',
    )
    await node.exec(server, 'sh', '-c', 'openssl genpkey -algorithm ec -out /tls.key')
    expect((await node.exec(server, 'nginx', '-t')).err).toContain(
      'SSL_CTX_use_PrivateKey("/tls.key") failed (SSL: error:05800074:x509 certificate routines::key values mismatch)',
    )
  })

  it('notices when a certificate is old', async () => {
    await node.exec(
      server,
      'sh',
      '-c',
      'openssl req -x509 -newkey ec -nodes -keyout /tls.key -out /tls.crt -days 0 -subj /CN=web -addext subjectAltName=DNS:web 2>/dev/null; nginx -s reload',
    )
    const own = (await node.exec(server, 'cat', '/tls.crt')).out
    await sh(`cat > /own.crt <<'END'\n${own}END`)
    await node.kernel.runFor(1_000)
    expect((await sh('curl -sS --cacert /own.crt https://web')).err).toContain(
      'SSL certificate problem: certificate has expired\n',
    )
  })
})
