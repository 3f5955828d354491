// The network modules, crypto and zlib, without a package.
const crypto = require('node:crypto')
const dns = require('node:dns/promises')
const { once } = require('node:events')
const http = require('node:http')
const net = require('node:net')
const zlib = require('node:zlib')

const show = ({ code, errno, syscall, address }) => console.log(code, errno, syscall, address)
const failure = async (emitter) => show((await once(emitter, 'error'))[0])

async function sockets() {
  const server = net.createServer((socket) => socket.pipe(socket)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port, ...bound } = server.address()
  console.log(bound, await dns.lookup('localhost', 4), net.isIP('::1'), net.isIP('1.2.3'))
  await failure(net.createServer().listen(port, '127.0.0.1'))
  await failure(http.createServer().listen(port, '127.0.0.1'))
  await failure(http.createServer().listen('tcp://127.0.0.1:80'))
  const socket = net.connect(port, '127.0.0.1').setEncoding('utf8')
  for (const name of ['connect', 'data', 'end', 'close']) socket.on(name, (...values) => console.log(name, values))
  socket.end('é')
  await once(socket, 'close')
  await once(server.close(), 'close')
  await failure(net.connect(port, '127.0.0.1'))
  await failure(http.get(`http://127.0.0.1:${port}`))
  await fetch(`http://127.0.0.1:${port}`).catch((error) => show(error.cause))
}

async function web() {
  const server = http.Server(async (request, response) => {
    if (request.url === '/away') response.writeHead(303, { Location: '/' }).end()
    else if (request.url === '/packed') response.setHeader('Content-Encoding', 'gzip').end(zlib.gzipSync('é'))
    else if (request.url === '/last') {
      server.close(() => console.log('closed'))
      setTimeout(() => response.setHeader('Connection', 'close').end('still answered'), 5)
    } else if (request.url !== '/never') response.end(`${request.method} ${await request.toArray()}`)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const base = `http://127.0.0.1:${server.address().port}`
  for (const path of ['/', '/away', '/packed']) {
    const response = await fetch(base + path, { method: 'POST', body: new URLSearchParams({ a: 'é' }) })
    console.log(response.status, response.statusText, response.redirected, await response.text())
  }
  await fetch(`${base}/never`, { signal: AbortSignal.timeout(20) }).catch((error) => console.log(error.name))
  const slow = http.get(`${base}/never`, { timeout: 20 }).on('timeout', () => slow.destroy())
  await failure(slow)
  const [text] = await Promise.all([fetch(`${base}/last`).then((response) => response.text()), once(server, 'close')])
  console.log(text)
}

function codecs() {
  for (const name of ['md5', 'sha1', 'SHA256', 'sha512'])
    console.log(
      crypto.createHash(name).update('é').digest('hex'),
      crypto.createHmac(name, 'k').update('a').digest('base64url'),
    )
  console.log(crypto.pbkdf2Sync('p', 's', 10, 8, 'sha256'))
  console.log(crypto.randomBytes(5).length, crypto.randomUUID().length, crypto.randomInt(3, 4))
  console.log(`${zlib.unzipSync(zlib.gzipSync('é'))} ${zlib.inflateSync(Buffer.from('eJxLBAAAYgBi', 'base64'))}`)
  for (const bytes of [Buffer.from('plain text, and not gzip'), zlib.gzipSync('cut off').subarray(0, 14)])
    try {
      zlib.gunzipSync(bytes)
    } catch (error) {
      console.log(error.code, error.message)
    }
}

sockets().then(web).then(codecs)
