const { ClientRequest, clientOf } = require('./internal/http-client.cjs')
const messages = require('./internal/http-messages.cjs')
const { Server, ServerResponse } = require('./internal/http-server.cjs')
const { callable } = require('./internal/network.cjs')

const { METHODS, STATUS_CODES, IncomingMessage, OutgoingMessage, validateHeaderName, validateHeaderValue } = messages

module.exports = {
  ...{ METHODS, STATUS_CODES, IncomingMessage, OutgoingMessage, validateHeaderName, validateHeaderValue },
  ...clientOf('http'),
  ClientRequest,
  Server: callable(Server),
  ServerResponse,
  createServer: (/** @type {any[]} */ ...given) => new Server(...given),
  maxHeaderSize: 16_384,
}
