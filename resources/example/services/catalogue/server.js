// The catalogue: the products, their prices, and how many of each were sold.
const { valkey } = require('../lib/valkey')
const { json, serve } = require('../lib/web')

const products = [
  { id: 'telescope', name: 'Telescope', picture: '◎', price: 249 },
  { id: 'orrery', name: 'Brass orrery', picture: '♄', price: 120 },
  { id: 'moon', name: 'Moon lamp', picture: '☾', price: 35 },
  { id: 'chart', name: 'Star chart', picture: '✦', price: 12 },
]

const { CACHE_HOST, DATABASE_HOST, DATABASE_PASSWORD } = process.env
const cache = valkey({ host: CACHE_HOST, timeout: 300 })
const database = valkey({ host: DATABASE_HOST, password: DATABASE_PASSWORD, timeout: 2000 })

// The cache only saves work. If it fails, the catalogue asks the database, and no visitor notices.
function withoutCache(error) {
  console.error(`Going on without the cache: ${error.message}`)
  return []
}

serve({
  async 'GET /products'() {
    const [cached] = await cache(['GET', 'products']).catch(withoutCache)
    if (cached) return json(200, JSON.parse(cached))
    const [sold] = await database(['MGET', ...products.map(({ id }) => `sold:${id}`)])
    const list = products.map((product, index) => ({ ...product, sold: Number(sold[index]) }))
    await cache(['SET', 'products', JSON.stringify(list), 'EX', 30]).catch(withoutCache)
    return json(200, list)
  },
})
