// Starts a server, prints its answer to each request, and closes it.
const http = require('node:http')

const variable = ['date', 'connection', 'keep-alive', 'transfer-encoding', 'last-modified']

function ask(port, { body, ...options }) {
  return new Promise((resolve, reject) => {
    const request = http.request({ host: '127.0.0.1', port, agent: false, ...options }, async (response) => {
      const parts = []
      for await (const part of response) parts.push(part)
      resolve({ response, text: Buffer.concat(parts).toString() })
    })
    request.on('error', reject).end(body)
  })
}

module.exports = (app, requests) => {
  const server = app.listen(0, '127.0.0.1', async () => {
    for (const { omit = [], ...request } of requests) {
      const { response, text } = await ask(server.address().port, request)
      const headers = Object.entries(response.headers).filter(([name]) => ![...variable, ...omit].includes(name))
      console.log(request.method ?? 'GET', request.path, response.statusCode, JSON.stringify(headers.sort()), text)
    }
    server.close(() => console.log('closed'))
  })
}
