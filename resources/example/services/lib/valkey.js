// A tiny Valkey client. It opens a connection, sends some commands, and returns their replies.
const net = require('net')

const encode = (words) =>
  `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(String(word))}\r\n${word}\r\n`).join('')}`

// A reply's first character gives its type. The shop stores only JSON and numbers, so no value has a line break.
function decode(lines) {
  const line = lines.shift()
  if (!line) throw new Error('the connection was closed')
  const rest = line.slice(1)
  if (line[0] === '-') throw new Error(rest)
  if (line[0] === ':') return Number(rest)
  if (line[0] === '$') return rest === '-1' ? null : lines.shift()
  if (line[0] === '*') return Array.from({ length: Number(rest) }, () => decode(lines))
  return rest
}

function valkey({ host, password, timeout }) {
  const login = password ? [['AUTH', password]] : []
  return async (...commands) => {
    const all = [...login, ...commands, ['QUIT']]
    const text = await new Promise((resolve, reject) => {
      const chunks = []
      const socket = net.connect(6379, host)
      socket.setTimeout(timeout, () => socket.destroy(new Error('no answer in time')))
      socket.on('data', (chunk) => chunks.push(chunk))
      socket.on('end', () => resolve(Buffer.concat(chunks).toString()))
      socket.on('error', (error) => reject(new Error(`${host}: ${error.message}`)))
      socket.write(all.map(encode).join(''))
    })
    const lines = text.split('\r\n')
    return all.map(() => decode(lines)).slice(login.length, -1)
  }
}

module.exports = { valkey }
