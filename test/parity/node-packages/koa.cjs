const { Readable } = require('node:stream')
const Koa = require('koa')

const app = new Koa({ keys: ['secret'] })
app.on('error', (error) => console.log('error:', error.message))
app.use(async (ctx, next) => {
  await next()
  ctx.set('X-Status', ctx.status)
})
app.use(async (ctx) => {
  if (ctx.path === '/') ctx.body = { query: ctx.query, ip: ctx.ip, wants: ctx.accepts('json', 'html') }
  if (ctx.path === '/cookie') ctx.cookies.set('a', '1', { signed: true })
  if (ctx.path === '/stream') ctx.body = Readable.from(['a', 'b'])
  if (ctx.path === '/away') ctx.redirect('/')
  if (ctx.path === '/denied') ctx.throw(403, 'not for you')
  if (ctx.path === '/throws') throw new Error('broken')
  if (ctx.method === 'PUT') ctx.body = Buffer.concat(await ctx.req.toArray()).toString()
})

require('./visit.cjs')(app, [
  ...'/?a=1&a=2 /cookie /away /denied /throws /absent'.split(' ').map((path) => ({ path })),
  { path: '/stream', omit: ['content-length'] },
  { method: 'PUT', path: '/echo', body: 'é' },
])
