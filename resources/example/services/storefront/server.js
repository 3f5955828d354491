// The storefront: the only service that visitors reach. It stores nothing, so any of its pods can answer.
const { call, json, serve } = require('../lib/web')
const { homePage, receiptPage } = require('./page')

const { CATALOGUE_HOST, ORDERS_HOST } = process.env
const html = (status, body) => ({ status, type: 'text/html; charset=utf-8', body })
const placeOrder = (form) => call(ORDERS_HOST, 'POST', '/orders', /(?:^|&)product=(\w+)/.exec(form)?.[1])

// A real page takes work to build. This loop uses as much CPU, so that a rush gives the autoscaler something to do.
function work(milliseconds) {
  const end = Date.now() + milliseconds
  while (Date.now() < end);
}

serve({
  async 'GET /'() {
    const { status, value } = await call(CATALOGUE_HOST, 'GET', '/products')
    if (status !== 200) throw new Error(value.error)
    work(5)
    return html(200, homePage(value))
  },
  // The page's Buy button.
  async 'POST /checkout'(form) {
    const { status, value } = await placeOrder(form)
    return html(status, receiptPage(value))
  },
  // The same for programs, such as curl.
  async 'POST /orders'(form) {
    const { status, value } = await placeOrder(form)
    return json(status, value)
  },
})
