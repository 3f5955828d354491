const { Pool } = require('pg')

async function main() {
  const pool = new Pool({ connectionString: process.argv[2] })
  const client = await pool.connect()
  await client.query(
    'CREATE TEMP TABLE items (id serial PRIMARY KEY, name text UNIQUE, tags text[], data jsonb, raw bytea)',
  )
  const insert = 'INSERT INTO items (name, tags, data, raw) VALUES ($1, $2, $3, $4) RETURNING *'
  const values = ['é', ['a', 'b'], { n: 1 }, Buffer.from([0, 255])]
  console.log((await client.query(insert, values)).rows)
  await client.query(insert, values).catch((error) => console.log(error.code, error.message))
  client.release()
  const { rows } = await pool.query(
    "SELECT 1.5::float8 AS f, 2::int8 AS big, true AS yes, timestamptz '2020-01-02Z' AS at",
  )
  console.log(rows)
  await pool.end()
}
main()
