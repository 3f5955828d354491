// The package `url`, with the web's classes and file URLs.
const { codedError, lazy, load } = require('./internal/host.cjs')
const legacy = require('internal/npm/url')

module.exports = {
  ...legacy,
  format: (/** @type {unknown} */ url) => (url instanceof URL ? url.href : legacy.format(url)),
  domainToASCII: (/** @type {string} */ name) =>
    URL.canParse(`http://${name}`) ? new URL(`http://${name}`).hostname : '',
  pathToFileURL: (/** @type {string} */ path) =>
    new URL(
      `file://${load('path').resolve(path).replace(/[%?#]/g, encodeURIComponent)}${/.\/$/.test(path) ? '/' : ''}`,
    ),
  /** @param {string | URL} url */
  fileURLToPath(url) {
    const { protocol, pathname } = new URL(url)
    if (protocol !== 'file:') throw codedError('ERR_INVALID_URL_SCHEME', 'The URL must be of scheme file')
    return decodeURIComponent(pathname)
  },
  /** @param {URL} url */
  urlToHttpOptions: ({ protocol, hostname, port, pathname, search, hash, href, username, password }) => ({
    ...{ protocol, hostname: hostname.replace(/^\[|\]$/g, ''), hash, search, pathname, path: pathname + search, href },
    ...(port && { port: Number(port) }),
    ...((username || password) && { auth: decodeURIComponent(`${username}:${password}`) }),
  }),
}
for (const name of ['URL', 'URLSearchParams']) lazy(module.exports, name, () => load('internal/whatwg-url')[name])
