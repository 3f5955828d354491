const { gzipSync } = require('node:zlib')
const express = require(process.argv[2])

const app = express().set('env', 'production')
app.use(express.json({ limit: '1kb' }), express.urlencoded({ extended: true }))
app.use('/files', express.static(__dirname, { etag: false }))
app.get('/', (req, res) => res.send('<h1>Grüße</h1>'))
app.get('/query', (req, res) => res.json({ query: req.query, ip: req.ip, host: req.hostname, secure: req.secure }))
app.use(
  '/items',
  express.Router().all('/:id', (req, res) => res.status(201).json({ ...req.params, body: req.body })),
)
app.get('/cookies', (req, res) =>
  res
    .cookie('a', '1', { expires: new Date(0) })
    .cookie('b', 'x y')
    .sendStatus(204),
)
app.get('/away', (req, res) => res.redirect('/'))
app.get('/later', (req, res) => setTimeout(() => res.type('text').send('done'), 5))
app.get('/throws', () => {
  throw new Error('broken')
})
app.use((error, req, res, next) => (error.status ? res.status(error.status).send(error.type) : next(error)))

const post = (type, body, more) => ({
  method: 'POST',
  path: '/items/7',
  headers: { 'content-type': type, ...more },
  body,
})
require('./visit.cjs')(app, [
  ...'/ /query?a=1&a=2&b[c]=%C3%A9 /cookies /away /later /throws /absent /files/visit.cjs'
    .split(' ')
    .map((path) => ({ path })),
  { method: 'HEAD', path: '/' },
  { method: 'OPTIONS', path: '/' },
  { path: '/', headers: { 'if-none-match': '*' } },
  { path: '/files/visit.cjs', headers: { range: 'bytes=3-8' } },
  post('application/json', '{"name":"é"}'),
  post('application/json', gzipSync('{"packed":true}'), { 'content-encoding': 'gzip' }),
  post('application/json', '{'),
  post('application/json', JSON.stringify(['x'.repeat(2000)])),
  post('application/x-www-form-urlencoded', 'a[b]=1&c=x+y'),
])
