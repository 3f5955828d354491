/** How `flask run` and gunicorn start, serve, stop and fail, compared with the real programs. */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { NodeUnderTest } from '../../main/node/runtime/testing/node-under-test.ts'
import { helpOf } from './option-help.ts'

const isInstalled = /version 23\./.test(helpOf('gunicorn', '--version') ?? '')

const setUp = `
cat >hello.py <<'END'
from flask import Flask
def create_app(word='hi'):
    made = Flask(__name__)
    made.route('/')(lambda: word + '\\n')
    return made
app, number = create_app(), 1
END
mkdir shop; echo 'from hello import create_app' >shop/__init__.py
echo 'import absent' >broken.py; echo 'a = 1' >empty.py
fails() { "$@" 2>&1; echo "exit $?"; }
serves() {
  "$@" >log 2>&1 &
  until curl -sA test 127.0.0.1:$AT || ! kill -0 $!; do sleep 0.1; done
  sleep 0.2; kill $!; wait $! 2>/dev/null; echo "exit $?"; cat log
}`

async function freePort(): Promise<number> {
  const server = createServer()
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  await new Promise((resolve) => server.close(resolve))
  return port
}

/** Drops colours, times, process IDs and the frames of tracebacks. */
const normal = (text: string): string =>
  text
    .replace(/\p{Cc}\[\d+m/gu, '')
    .replace(/^ {2,}.*\n/gm, '')
    .replace(/\[\d[^\]]*\]|pid: ?\d+|\(\d+\)/g, '_')

test
  .skipIf(!isInstalled)
  .each([
    'cp hello.py app.py; serves flask run --port $AT',
    'serves flask --app hello run -h 127.0.0.1 -p $AT',
    'export FLASK_APP=hello.py FLASK_RUN_PORT=$AT; serves flask run',
    'serves flask --app shop run -p $AT',
    `serves flask --app 'hello:create_app("ho")' run -p $AT`,
    'echo "app.run()" >>hello.py; serves flask --app hello run -p $AT',
    'fails flask run; for app in absent broken empty hello:other hello:number; do fails flask --app $app run; done',
    'fails flask --app hello run -p x',
    'serves gunicorn -b 127.0.0.1:$AT --access-logfile - hello:app',
    `serves gunicorn --bind=127.0.0.1:$AT -w 1 --threads 2 'shop:create_app()'`,
    'for app in hello hello:number broken:app; do fails gunicorn -b 127.0.0.1:$AT $app; done',
    'fails gunicorn; fails gunicorn -w x hello:app; fails gunicorn -b 127.0.0.1:x hello:app',
  ])('%s', { timeout: 60_000 }, async (line) => {
  const script = `AT=${await freePort()}\n${setUp}\n${line}`
  const cwd = mkdtempSync(`${tmpdir()}/flask-`)
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const real = await promisify(execFile)('sh', ['-c', script], { cwd, env: { PATH: process.env.PATH } })
  const node = new NodeUnderTest()
  const { containerId } = await node.run('python:3.13', { command: ['sleep', '1d'] })
  const { out } = await node.exec(containerId, 'sh', '-c', `pip install -q flask gunicorn; cd /tmp\n${script}`)
  expect(normal(out)).toBe(normal(real.stdout))
})
