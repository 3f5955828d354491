const { ClientRequest, clientOf } = require('./internal/http-client.cjs')
const { ExchangeSocket, alreadySent, ...messages } = require('./internal/http-messages.cjs')
const { Server, ServerResponse } = require('./internal/http-server.cjs')
const { callable } = require('./internal/network.cjs')

module.exports = {
  ...messages,
  ...clientOf('http'),
  ClientRequest,
  Server: callable(Server),
  ServerResponse,
  createServer: (/** @type {any[]} */ ...given) => new Server(...given),
  maxHeaderSize: 16_384,
}
