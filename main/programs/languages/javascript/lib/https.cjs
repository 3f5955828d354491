const { host } = require('./internal/host.cjs')
const { clientOf, pem } = require('./internal/http-client.cjs')
const plain = require('./internal/http-server.cjs')

class Server extends plain.Server {
  /** @param {any} [options] @param {unknown} [listener] */
  constructor(options, listener) {
    super(options, listener)
    for (const name of ['requestCert', 'pfx', 'passphrase', 'SNICallback'])
      if (options?.[name]) host('note', `TLS option ${name}`, 'it is ignored')
    this._keyPair = { certificate: pem(options?.cert) ?? '', key: pem(options?.key) ?? '' }
    host('checkKeyPair', this._keyPair)
  }
}

module.exports = { ...clientOf('https'), Server, createServer: (/** @type {any[]} */ ...given) => new Server(...given) }
