// Orders: asks the catalogue for the price, and stores the order in the database.
const { valkey } = require('../lib/valkey')
const { call, json, serve } = require('../lib/web')

const { CATALOGUE_HOST, DATABASE_HOST, DATABASE_PASSWORD } = process.env
const database = valkey({ host: DATABASE_HOST, password: DATABASE_PASSWORD, timeout: 2000 })

serve({
  async 'POST /orders'(id) {
    const { status, value } = await call(CATALOGUE_HOST, 'GET', '/products')
    if (status !== 200) throw new Error(value.error)
    const product = value.find((each) => each.id === id)
    if (!product) return json(400, { error: 'There is no such product' })

    const [number] = await database(['INCR', 'order-number'])
    const order = { number, product: product.name, price: product.price, at: new Date().toISOString() }
    // The database keeps the latest 500 orders, so it never fills up.
    await database(['LPUSH', 'orders', JSON.stringify(order)], ['LTRIM', 'orders', 0, 499], ['INCR', `sold:${id}`])
    console.log(`Order ${number}: ${product.name}`)
    return json(201, order)
  },
})
