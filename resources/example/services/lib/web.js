// The HTTP server and client that the services share.
const http = require('http')

function readBody(stream) {
  return new Promise((resolve, reject) => {
    const chunks = []
    stream.on('data', (chunk) => chunks.push(chunk))
    stream.on('end', () => resolve(Buffer.concat(chunks).toString()))
    stream.on('error', reject)
  })
}

const json = (status, value) => ({ status, type: 'application/json', body: `${JSON.stringify(value)}\n` })

// Serves routes such as 'GET /products'. A route gets the request's body, and returns { status, type, body }.
function serve(routes) {
  const server = http.createServer(async (request, response) => {
    // The probes ask only about this process. If they checked the database, its failure would take every pod out.
    if (request.url === '/healthz') return response.end('ok\n')
    const started = Date.now()
    const client = `${request.socket.remoteAddress.replace('::ffff:', '')}:${request.socket.remotePort}`
    const name = `${request.method} ${request.url.split('?')[0]}`
    let answer = json(404, { error: 'There is no such page' })
    try {
      if (routes[name]) answer = await routes[name](request.method === 'POST' ? await readBody(request) : '')
    } catch (error) {
      console.error(`${name} failed: ${error.message}`)
      answer = json(503, { error: error.message })
    }
    response.writeHead(answer.status, { 'content-type': answer.type }).end(answer.body)
    // One line for each request, which `kubectl logs` shows. The probes above would drown them, so they get none.
    console.log(`${client} ${name} ${answer.status} ${Date.now() - started}ms`)
  })
  server.listen(8080, () => console.log('Listening on port 8080'))
  // Kubernetes sends SIGTERM to stop a pod. The server finishes its requests, and then exits.
  process.on('SIGTERM', () => server.close())
}

// Calls another service, and gives up after three seconds.
function call(host, method, path, body) {
  return new Promise((resolve, reject) => {
    const request = http.request({ host, method, path, timeout: 3000 }, (response) =>
      readBody(response)
        .then((text) => ({ status: response.statusCode, value: JSON.parse(text) }))
        .then(resolve, reject),
    )
    request.on('timeout', () => request.destroy(new Error('no answer in time')))
    request.on('error', (error) => reject(new Error(`${host}: ${error.message}`)))
    request.end(body)
  })
}

module.exports = { call, json, serve }
