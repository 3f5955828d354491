import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import mysql from 'mysql2/promise'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect } from 'vitest'
import { realKubectl } from '../../parity/real-tools.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { until } from '../../support/until.ts'
import { run, startLab, type LabProcess } from '../support/lab-process.ts'

const test = testThatNeeds('linux-x64')

/** Unmodified client drivers against databases in a lab. */
describe('databases for clients on the host', { timeout: 120_000 }, () => {
  let lab: LabProcess
  const kubectl = async (line: string): Promise<string> => {
    const { code, stdout, stderr } = await run(realKubectl(), line.split(' '), { KUBECONFIG: lab.facts.kubeconfig })
    expect(code, `${stdout}\n${stderr}`).toBe(0)
    return stdout.trim()
  }
  /** Starts a server behind a NodePort Service, and returns the port. */
  const serve = async (
    name: string,
    image: string,
    port: number,
    env: Readonly<Record<string, string>>,
  ): Promise<number> => {
    const labels = { app: name }
    const containers = [
      {
        name,
        image,
        ports: [{ containerPort: port }],
        env: Object.entries(env).map(([key, value]) => ({ name: key, value })),
      },
    ]
    const items = [
      { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels }, spec: { containers } },
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name },
        spec: { type: 'NodePort', selector: labels, ports: [{ port }] },
      },
    ]
    const file = join(lab.home, `${name}.json`)
    writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
    await kubectl(`create -f ${file}`)
    await kubectl(`wait --for=condition=Ready pod/${name} --timeout=60s`)
    return Number(await kubectl(`get service ${name} -o jsonpath={.spec.ports[0].nodePort}`))
  }
  beforeAll(async () => {
    lab = await startLab(['--headless', '--ephemeral', '--nodes', '1', '--speed', '5', '--seed', '4'])
  })
  afterAll(async () => {
    expect(await lab.stop()).toBe(0)
  })

  describe('pg', () => {
    let settings: pg.ClientConfig
    beforeAll(async () => {
      const port = await serve('postgres', 'postgres:17', 5432, { POSTGRES_PASSWORD: 'secret', POSTGRES_DB: 'shop' })
      settings = { host: '127.0.0.1', port, user: 'postgres', password: 'secret', database: 'shop' }
      await until('a login', 30_000, async () => {
        const client = new pg.Client(settings)
        client.on('error', () => {})
        const inside = await client.connect().then(
          () => true,
          () => false,
        )
        await client.end()
        return inside
      })
    })
    const connect = async (): Promise<pg.Client> => {
      const client = new pg.Client(settings)
      await client.connect()
      return client
    }

    test('parameters, types, named statements, errors', async () => {
      const client = await connect()
      await client.query(
        'CREATE TABLE items (id serial PRIMARY KEY, name text NOT NULL UNIQUE, price numeric(10,2), tags text[], facts jsonb, made timestamptz DEFAULT now())',
      )
      const { rows } = await client.query(
        "INSERT INTO items (name, price, tags, facts) VALUES ($1, $2, $3, $4) RETURNING id, price, tags, facts, made > '2020-01-01' AS recent",
        ['pear', 3.5, ['a', 'b'], { sweet: true }],
      )
      expect(rows).toEqual([{ id: 1, price: '3.50', tags: ['a', 'b'], facts: { sweet: true }, recent: true }])
      for (const id of [1, 2])
        expect(
          (await client.query({ name: 'by-id', text: 'SELECT name FROM items WHERE id = $1', values: [id] })).rowCount,
        ).toBe(2 - id)
      await expect(client.query("INSERT INTO items (name) VALUES ('pear')")).rejects.toMatchObject({
        code: '23505',
        constraint: 'items_name_key',
        detail: 'Key (name)=(pear) already exists.',
      })
      await expect(client.query('SELECT $1::int', ['x'])).rejects.toMatchObject({ code: '22P02' })
      expect((await client.query({ text: 'SELECT 1 AS one, true AS yes', rowMode: 'array' })).rows).toEqual([[1, true]])
      await client.end()
    })

    test('pooled transactions, savepoints, notifications', async () => {
      const pool = new pg.Pool({ ...settings, max: 5 })
      await pool.query(
        'CREATE TABLE accounts (id int PRIMARY KEY, balance int); INSERT INTO accounts VALUES (1, 100), (2, 0)',
      )
      const move = async (amount: number): Promise<void> => {
        const client = await pool.connect()
        await client.query('BEGIN')
        await client.query('UPDATE accounts SET balance = balance - $1 WHERE id = 1', [amount])
        await client.query('SAVEPOINT here')
        await client.query('UPDATE accounts SET balance = 0')
        await client.query('ROLLBACK TO here')
        await client.query('UPDATE accounts SET balance = balance + $1 WHERE id = 2', [amount])
        await client.query(amount === 13 ? 'ROLLBACK' : 'COMMIT')
        client.release()
      }
      await Promise.all([1, 2, 13, 4, 5, 6].map(move))
      expect((await pool.query('SELECT balance FROM accounts ORDER BY id')).rows).toEqual([
        { balance: 82 },
        { balance: 18 },
      ])
      const listener = await connect()
      const notified = new Promise((resolve) => listener.on('notification', ({ payload }) => resolve(payload)))
      await listener.query('LISTEN news')
      await pool.query("NOTIFY news, 'hello'")
      expect(await notified).toBe('hello')
      await listener.end()
      await pool.end()
    })

    test('rejects a client without the right password', async () => {
      await expect(new pg.Client({ ...settings, password: 'wrong' }).connect()).rejects.toMatchObject({ code: '28P01' })
      await expect(new pg.Client({ ...settings, database: 'none' }).connect()).rejects.toMatchObject({ code: '3D000' })
    })
  })

  describe('mysql2', () => {
    let settings: mysql.ConnectionOptions
    beforeAll(async () => {
      const port = await serve('mysql', 'mysql:8.4', 3306, {
        MYSQL_ROOT_PASSWORD: 'secret',
        MYSQL_DATABASE: 'shop',
        MYSQL_USER: 'clerk',
        MYSQL_PASSWORD: 'till',
      })
      settings = { host: '127.0.0.1', port, user: 'root', password: 'secret', database: 'shop' }
      await until('a login', 30_000, () =>
        mysql.createConnection(settings).then(
          (connection) => connection.end().then(() => true),
          () => false,
        ),
      )
    })

    test('responds as the real server does', async () => {
      // MySQL 9.6's recorded result for each statement; null for statements that are run but not compared.
      const recorded = JSON.parse(readFileSync(new URL('mysql-answers.json', import.meta.url), 'utf8')) as [
        string,
        object | null,
      ][]
      const connection = await mysql.createConnection({ ...settings, dateStrings: true })
      const differing: object[] = []
      for (const [sql, expected] of recorded) {
        const answer = await connection.query({ sql, rowsAsArray: true }).then(
          ([result, fields]) =>
            fields ? { rows: result } : { affected: (result as mysql.ResultSetHeader).affectedRows },
          (error: { errno: number; sqlState: string; sqlMessage: string }) => ({
            error: error.errno,
            state: error.sqlState,
            message: error.sqlMessage,
          }),
        )
        if (expected && JSON.stringify(answer) !== JSON.stringify(expected)) differing.push({ sql, answer, expected })
      }
      expect(differing).toEqual([])
      await connection.end()
    })

    test('prepared statements, types, transaction isolation', async () => {
      const [one, other] = [
        await mysql.createConnection(settings),
        await mysql.createConnection({ ...settings, user: 'clerk', password: 'till' }),
      ]
      await one.query(
        'CREATE TABLE items (id INT AUTO_INCREMENT PRIMARY KEY, name VARCHAR(20), price DECIMAL(8,2), made DATETIME, facts JSON, raw BLOB)',
      )
      const made = new Date('2024-05-06T07:08:09Z')
      await one.execute('INSERT INTO items (name, price, made, facts, raw) VALUES (?, ?, ?, ?, ?)', [
        'pear',
        3.5,
        made,
        JSON.stringify({ sweet: true }),
        Buffer.from('xyz'),
      ])
      const [rows] = await one.execute('SELECT * FROM items WHERE name = ? AND price > ?', ['pear', 1])
      expect(rows).toEqual([
        { id: 1, name: 'pear', price: '3.50', made, facts: { sweet: true }, raw: Buffer.from('xyz') },
      ])
      await one.beginTransaction()
      await one.query("INSERT INTO items (name) VALUES ('plum')")
      const count = async (connection: mysql.Connection): Promise<unknown> =>
        ((await connection.query('SELECT COUNT(*) AS n FROM items'))[0] as { n: number }[])[0]!.n
      expect([await count(one), await count(other)]).toEqual([2, 1])
      await one.commit()
      expect(await count(other)).toBe(2)
      await expect(other.query('SELECT * FROM mysql.user')).rejects.toThrow('denied')
      await one.end()
      await other.end()
      await expect(mysql.createConnection({ ...settings, password: 'wrong' })).rejects.toMatchObject({ errno: 1045 })
    })
  })
})
