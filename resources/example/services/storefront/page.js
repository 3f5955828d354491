// The shop's pages. Change the headline, and run release.sh storefront.
const headline = 'Everything for a clear night'

const page = (content) => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>The Night Sky Shop</title>
<link rel="icon" href="data:,">
<style>
  body { max-width: 56rem; margin: 3rem auto; padding: 0 1.5rem; background: #10162a; color: #eef1f8; font: 17px/1.5 system-ui, sans-serif }
  header, a { color: #f0c05a }
  h1 { margin: .3rem 0 2rem; font-size: 2.4rem; line-height: 1.2 }
  main { display: grid; grid-template-columns: repeat(auto-fit, minmax(11rem, 1fr)); gap: 1rem }
  form { padding: 1.5rem; border-radius: 12px; background: #1c2542; text-align: center }
  form div { color: #f0c05a; font-size: 3.5rem }
  h2 { margin: .5rem 0 0; font-size: 1.1rem }
  p, footer { color: #aab3cc }
  button { padding: .5rem 2rem; border: 0; border-radius: 8px; background: #f0c05a; color: #10162a; font: inherit; cursor: pointer }
  footer { margin-top: 2rem; font-size: .9rem }
</style>
<header>The Night Sky Shop</header>
${content}
<footer>Served by the pod <code>${process.env.HOSTNAME}</code>. This shop is an example, and nothing is really sold.</footer>
</html>
`

const card = ({ id, name, picture, price, sold }) => `<form method="post" action="/checkout">
  <div aria-hidden="true">${picture}</div><h2>${name}</h2><p>€${price} · ${sold} sold</p>
  <button name="product" value="${id}" aria-label="Buy ${name}">Buy</button>
</form>`

const homePage = (products) => page(`<h1>${headline}</h1>\n<main>${products.map(card).join('\n')}</main>`)

function receiptPage({ number, product, price, error }) {
  const result = error
    ? `<h1>Your order failed</h1><p>${error}</p>`
    : `<h1>Thank you for order ${number}</h1><p>${product}, €${price}. It is now in the database.</p>`
  return page(`${result}<a href="/">Back to the shop</a>`)
}

module.exports = { homePage, receiptPage }
