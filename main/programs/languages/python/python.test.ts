import { expect, test } from 'vitest'
import { HttpClient } from '../../../kernel/http.ts'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

const text = (bytes: unknown): string => new TextDecoder().decode(bytes as Uint8Array)

test('scripts say what they say in Python', async () => {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('python:3.13', {
    command: ['sleep', '100000'],
    env: [{ name: 'GREETING', value: 'hi' }],
  })
  for (const [code, out, status = 0, err = ''] of [
    // Values and their printed forms.
    [
      'print("a", 1, 2.0, [1, "x"], (1,), {"b": None}, {3}, True, 1e20, 7 / 2, -7 // 2, -7 % 3, 2 ** 100)',
      "a 1 2.0 [1, 'x'] (1,) {'b': None} {3} True 1e+20 3.5 -4 2 1267650600228229401496703205376\n",
    ],
    [
      'x = 3; print(f"{x:>4}|{x!r}|{x=}|{1/3:.2f}|{1234567:,}|{255:#x}|{\'a\':^5}|{{}}", "%s is %05.1f%%" % ("x", 2.5), "{} {n:03}".format("y", n=7))',
      '   3|3|x=3|0.33|1,234,567|0xff|  a  |{} x is 002.5% y 007\n',
    ],
    [
      'a, *b = "xyz"; a, b = b, a; print(a, b, [i * j for i in range(3) for j in range(3) if i != j], {k: v for k, v in zip("ab", range(2))}, sorted([3, 1, 2], reverse=True)[:2], "abc"[::-1])',
      "['y', 'z'] x [0, 0, 0, 2, 0, 2] {'a': 0, 'b': 1} [3, 2] cba\n",
    ],
    [
      'print(" A-b ".strip().lower().split("-"), ",".join(map(str, [1, 2])), "x=1".partition("="), sum(x for x in range(10)), max("abc", key=ord), any([0, 1]), round(2.5), int("0x1f", 16), 1 < 2 <= 2)',
      "['a', 'b'] 1,2 ('x', '=', '1') 45 c True 2 31 True\n",
    ],
    // Functions, classes, generators.
    [
      'def f(a, b=2, *c, d=4, **e):\n  return a, b, c, d, e\nprint(f(1), f(1, 3, 5, d=6, z=7))',
      "(1, 2, (), 4, {}) (1, 3, (5,), 6, {'z': 7})\n",
    ],
    [
      'class A:\n  n = 0\n  def __init__(self, x): self.x = x; A.n += 1\n  @property\n  def double(self): return self.x * 2\n  def __repr__(self): return f"A({self.x})"\nclass B(A):\n  def __init__(self): super().__init__(5)\n  def __eq__(self, o): return self.x == o.x\nprint(B(), B().double, B() == B(), A.n, isinstance(B(), A), type(B()).__name__)',
      'A(5) 10 True 4 True B\n',
    ],
    [
      'def g(n):\n  while n:\n    got = yield n\n    n -= 1\nprint(list(g(3)), next(g(9)), [*g(2), 0])',
      '[3, 2, 1] 9 [2, 1, 0]\n',
    ],
    [
      'def counter():\n  n = 0\n  def more():\n    nonlocal n\n    n += 1\n    return n\n  return more\nc = counter(); c(); print(c(), (lambda x: x + 1)(1))',
      '2 2\n',
    ],
    [
      'from dataclasses import dataclass, field\n@dataclass\nclass P:\n  x: int\n  y: int = 2\n  z: list = field(default_factory=list)\nprint(P(1), P(1) == P(1, 2))',
      'P(x=1, y=2, z=[]) True\n',
    ],
    // Exceptions.
    [
      'try:\n  {}["x"]\nexcept (KeyError, ValueError) as e:\n  print("no", e, type(e).__name__)\nelse:\n  print("never")\nfinally:\n  print("last")',
      "no 'x' KeyError\nlast\n",
    ],
    [
      'def f(x):\n  return 1 / x\nprint("a")\nf(0)',
      'a\n',
      1,
      'Traceback (most recent call last):\n  File "<string>", line 4, in <module>\n    f(0)\n  File "<string>", line 2, in f\n    return 1 / x\nZeroDivisionError: division by zero\n',
    ],
    [
      'print(undefined)',
      '',
      1,
      `Traceback (most recent call last):\n  File "<string>", line 1, in <module>\n    print(undefined)\nNameError: name 'undefined' is not defined\n`,
    ],
    [
      'import nope',
      '',
      1,
      `Traceback (most recent call last):\n  File "<string>", line 1, in <module>\n    import nope\nModuleNotFoundError: No module named 'nope'\n`,
    ],
    ['if True\n  pass', '', 1, `  File "<string>", line 1\n    if True\nSyntaxError: expected ':'\n`],
    ['import sys; sys.stderr.write("e\\n"); sys.exit(3)', '', 3, 'e\n'],
    ['exit("bad")', '', 1, 'bad\n'],
    ['def f(): f()\ntry: f()\nexcept RecursionError as e: print(e)', 'maximum recursion depth exceeded\n'],
    // The standard library.
    [
      'import os, socket, sys; print(os.environ["GREETING"], os.environ.get("X"), socket.gethostname(), sys.version_info >= (3, 8), os.path.join("a", "b"), os.getcwd(), sys.argv)',
      "hi None pod-1 True a/b / ['-c']\n",
    ],
    [
      'import json; d = json.loads(\'{"a": [1, 2.5, null, true], "b": "\\u00e9"}\'); print(d, json.dumps(d), json.dumps({"x": [1]}, indent=2))',
      '{\'a\': [1, 2.5, None, True], \'b\': \'é\'} {"a": [1, 2.5, null, true], "b": "\\u00e9"} {\n  "x": [\n    1\n  ]\n}\n',
    ],
    [
      'import json\ntry: json.loads("{bad")\nexcept json.JSONDecodeError as e: print(isinstance(e, ValueError), e)',
      'True Expecting property name enclosed in double quotes: line 1 column 2 (char 1)\n',
    ],
    [
      'import re; print(re.findall(r"\\d+", "a1b22"), re.sub(r"(\\w)=(\\w)", r"\\2=\\1", "a=b"), re.match(r"(?P<k>\\w+):", "key: v").group("k"), re.split(r",\\s*", "a, b,c"))',
      "['1', '22'] b=a key ['a', 'b', 'c']\n",
    ],
    [
      'with open("/tmp/f", "w") as f:\n  f.write("one\\ntwo\\n")\nprint([l.strip() for l in open("/tmp/f")], open("/tmp/f").read().count("\\n"))\nopen("/nope")',
      "['one', 'two'] 2\n",
      1,
      `Traceback (most recent call last):\n  File "<string>", line 4, in <module>\n    open("/nope")\nFileNotFoundError: [Errno 2] No such file or directory: '/nope'\n`,
    ],
    [
      'import datetime as d; t = d.datetime(2024, 2, 28, 12) + d.timedelta(days=2); print(t, t.isoformat(), t.strftime("%a"), (t - d.datetime(2024, 1, 1)).days, d.datetime.now().year, repr(d.timedelta(hours=25)))',
      '2024-03-01 12:00:00 2024-03-01T12:00:00 Fri 60 2026 datetime.timedelta(days=1, seconds=3600)\n',
    ],
    [
      'import collections, itertools, functools; print(collections.Counter("aab"), collections.defaultdict(list), list(itertools.islice(itertools.count(), 3)), functools.reduce(lambda a, b: a * b, [1, 2, 3]), list(itertools.combinations("abc", 2))[0])',
      "Counter({'a': 2, 'b': 1}) defaultdict(<class 'list'>, {}) [0, 1, 2] 6 ('a', 'b')\n",
    ],
    [
      'import logging; logging.warning("careful %s", 1); logging.basicConfig(level=logging.INFO); logging.info("never")',
      '',
      0,
      'WARNING:root:careful 1\n',
    ],
    [
      'import subprocess as s; print(s.run(["echo", "x"], capture_output=True, text=True).stdout, s.check_output("exit 3", shell=True))',
      '',
      1,
      expect.stringContaining("subprocess.CalledProcessError: Command 'exit 3' returned non-zero exit status 3."),
    ],
    [
      'import threading, time\ndone = []\ndef work(n):\n  time.sleep(n)\n  done.append(n)\nts = [threading.Thread(target=work, args=(n,)) for n in (2, 1)]\n[t.start() for t in ts]\n[t.join() for t in ts]\nprint(done)',
      '[1, 2]\n',
    ],
    [
      'import hashlib, base64, math; print(hashlib.sha256(b"abc").hexdigest()[:8], base64.b64encode(b"hi"), math.sqrt(2), math.factorial(5), math.floor(2.7))',
      "ba7816bf b'aGk=' 1.4142135623730951 120 2\n",
    ],
    [
      'import asyncio, time\nasync def f(n):\n  await asyncio.sleep(n)\n  return n * 2\nasync def main():\n  t = time.time()\n  print(await f(1), await asyncio.gather(f(2), f(1)), round(time.time() - t))\nasyncio.run(main())',
      '2 [4, 2] 3\n',
    ],
    [
      'from enum import Enum\nclass C(Enum):\n  RED = 1\nprint(C.RED, C.RED.value, C.RED == C.RED)\nfrom contextlib import contextmanager\n@contextmanager\ndef c():\n  print("in")\n  yield 5\n  print("out")\nwith c() as x: print(x)',
      'C.RED 1 True\nin\n5\nout\n',
    ],
    [
      'def f():\n  try:\n    int("x")\n  except ValueError as e:\n    raise RuntimeError("no") from e\nf()',
      '',
      1,
      'Traceback (most recent call last):\n  File "<string>", line 3, in f\n    int("x")\nValueError: invalid literal for int() with base 10: \'x\'\n\nThe above exception was the direct cause of the following exception:\n\nTraceback (most recent call last):\n  File "<string>", line 6, in <module>\n    f()\n  File "<string>", line 5, in f\n    raise RuntimeError("no") from e\nRuntimeError: no\n',
    ],
    [
      'import urllib.request, time, random, uuid, queue, traceback, statistics, pathlib, tempfile, shutil, glob, platform, typing, string; print(pathlib.Path("/a/b.txt").stem, string.digits, random.randint(3, 3), time.strftime("%Y"))',
      'b 0123456789 3 2026\n',
    ],
    [
      'import argparse\np = argparse.ArgumentParser()\np.add_argument("--n", type=int, default=1)\nprint(p.parse_args(["--n", "2"]).n)',
      '2\n',
    ],
  ] as const) {
    expect([code, await node.exec(containerId, 'python', '-c', code)]).toEqual([code, { code: status, out, err }])
  }
})

const server = `from http.server import BaseHTTPRequestHandler, HTTPServer
import json, os, signal, sys, urllib.request
from lib.greet import greet

class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == '/boom':
            raise ValueError('boom')
        if self.path == '/peer':
            try:
                answer = urllib.request.urlopen('http://peer/').read()
            except urllib.error.URLError as error:
                answer = str(error).encode()
            self.send_response(200)
            self.end_headers()
            return self.wfile.write(answer)
        self.send_response(201)
        self.send_header('Content-Type', 'application/json')
        self.end_headers()
        self.wfile.write(json.dumps({'hello': greet(self.headers.get('X-Name', 'you')), 'path': self.path}).encode())

    def do_POST(self):
        body = self.rfile.read(int(self.headers['Content-Length']))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(body.upper())

def stop(number, frame):
    print('stopping', number)
    sys.exit(0)

signal.signal(signal.SIGTERM, stop)
print('listening', flush=True)
HTTPServer(('', int(os.getenv('PORT', '8080'))), Handler).serve_forever()
`

test('a server with modules beside it answers, asks others and stops in order', async () => {
  const node = new NodeUnderTest()
  const sources: Readonly<Record<string, string>> = {
    'server.py': server,
    'lib/greet.py': 'def greet(name):\n    return f"hello {name}"\n',
  }
  const app = await node.run('python:3.13-slim', {
    command: [
      'sh',
      '-c',
      `mkdir -p /app/lib; ${Object.entries(sources)
        .map(([path, source]) => `echo ${btoa(source)} | base64 -d > /app/${path}`)
        .join('; ')}; exec python /app/server.py`,
    ],
  })
  await node.kernel.runFor(500)
  const http = new HttpClient(node.machine.process('kubelet')!, { address: app.ip, port: 8080 })
  const ask = async (method: string, path: string, body?: string): Promise<readonly unknown[]> => {
    const answer = await node.settle(
      http.request({
        method,
        path,
        headers: { 'x-name': 'pod', ...(body ? { 'content-length': String(body.length) } : {}) },
        ...(body ? { body: new TextEncoder().encode(body) } : {}),
      }),
    )
    return [answer.status, text(answer.body)]
  }
  expect(await ask('GET', '/x?y=1')).toEqual([201, '{"hello": "hello pod", "path": "/x?y=1"}'])
  expect(await ask('POST', '/', 'abc')).toEqual([200, 'ABC'])
  // The API server sends webhook reviews as objects.
  const review = await node.settle(http.request({ method: 'POST', path: '/', headers: {}, body: { a: 'b' } }))
  expect(text(review.body)).toBe('{"A":"B"}')
  expect(await ask('GET', '/peer')).toEqual([200, '<urlopen error [Errno -2] Name or service not known>'])
  expect((await ask('GET', '/boom'))[0]).toBe(500)
  await node.settle(node.client.stopContainer(app.containerId, 30))
  const log = node.log(app.logPath)
  expect(log).toMatch(/^listening\n.* - - \[\d+\/\w+\/2026 [\d:]+\] "GET \/x\?y=1 HTTP\/1\.1" 201 -\n/)
  expect(log).toContain('ValueError: boom\n')
  expect(log).toMatch(/stopping 15\n$/)
})

test('output waits in its buffer unless it is asked not to', async () => {
  const node = new NodeUnderTest()
  const script = 'import time\nprint("begun")\ntime.sleep(60)\nprint("done")'
  const kept = await node.run('python:3.13', { command: ['python', '-c', script] })
  const plain = await node.run('python:3.13', { command: ['python', '-u', '-c', script] })
  const told = await node.run('python:3.13', {
    command: ['python', '-c', script],
    env: [{ name: 'PYTHONUNBUFFERED', value: '1' }],
  })
  await node.kernel.runFor(30_000)
  expect([kept, plain, told].map(({ logPath }) => node.log(logPath))).toEqual(['', 'begun\n', 'begun\n'])
  await node.kernel.runFor(40_000)
  expect(node.log(kept.logPath)).toBe('begun\ndone\n')
})

test('a loop without end uses its CPU and can be killed', async () => {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('python:3.13', { command: ['python', '-c', 'while True: pass'] })
  await node.kernel.runFor(2_000)
  expect((await node.exec(containerId, 'sh', '-c', 'ps -o pid,comm 2>/dev/null | head -2; echo alive')).out).toContain(
    'alive',
  )
  await node.settle(node.client.stopContainer(containerId, 0))
})

const counter = `from flask import Flask, jsonify, request
import os, redis, requests
app = Flask(__name__)
cache = redis.Redis(host=os.environ['REDIS'], decode_responses=True)

@app.route('/')
def hello():
    return f'Hello! Seen {cache.incr("hits")} times.\\n'

@app.route('/items/<int:id>', methods=['GET', 'POST'])
def item(id):
    return jsonify(id=id, method=request.method, x=request.args.get('x'), body=request.get_json(silent=True)), 201

@app.route('/self')
def itself():
    return {'status': requests.get('http://127.0.0.1:5000/nope').status_code, 'path': request.path}

@app.route('/boom')
def boom():
    return 1 / 0

if __name__ == '__main__':
    app.run(host='0.0.0.0')
`

test('pip installs flask, requests and redis, and they work together', async () => {
  const node = new NodeUnderTest()
  const redis = await node.run('redis:8')
  const app = await node.run('python:3.13', {
    command: [
      'sh',
      '-c',
      `echo ${btoa(counter)} | base64 -d > /app.py; printf 'flask==3.1.2\\nrequests\\n# more\\nredis>=5\\n' > /r.txt; pip install -r /r.txt && exec python /app.py`,
    ],
    env: [{ name: 'REDIS', value: redis.ip }],
  })
  await node.kernel.runFor(10_000)
  expect(node.log(app.logPath)).toContain('Successfully installed flask-3.1.2 requests-2.32.5 redis-7.0.1\n')
  const http = new HttpClient(node.machine.process('kubelet')!, { address: app.ip, port: 5000 })
  const ask = async (method: string, path: string): Promise<readonly unknown[]> => {
    const answer = await node.settle(http.request({ method, path, headers: {} }))
    return [answer.status, text(answer.body)]
  }
  expect(await ask('GET', '/')).toEqual([200, 'Hello! Seen 1 times.\n'])
  expect(await ask('GET', '/')).toEqual([200, 'Hello! Seen 2 times.\n'])
  expect(await ask('POST', '/items/7?x=y')).toEqual([201, '{"body":null,"id":7,"method":"POST","x":"y"}\n'])
  expect((await ask('DELETE', '/items/7'))[0]).toBe(405)
  expect(await ask('GET', '/self')).toEqual([200, '{"path":"/self","status":404}\n'])
  expect((await ask('GET', '/boom'))[0]).toBe(500)
  expect(node.log(app.logPath)).toContain('ZeroDivisionError: division by zero\n')
  expect((await node.exec(app.containerId, 'pip', 'install', 'numpy')).code).toBe(1)
  expect((await node.exec(app.containerId, 'pip', 'freeze')).out).toBe('flask==3.1.2\nrequests==2.32.5\nredis==7.0.1\n')
})

test.each([
  ['flask run', 5000, false],
  ['python -m flask run --host=0.0.0.0', 5000, true],
  ['gunicorn -w 2 app:app', 8000, false],
  ['env PORT=81 python -m gunicorn app:app', 81, true],
])('`%s` listens on port %i, for other pods too: %s', async (command, port, isReachable) => {
  const node = new NodeUnderTest()
  const script = `pip install flask gunicorn; echo 'import flask; app = flask.Flask("a")' >app.py; exec ${command}`
  const app = await node.run('python:3.13', { command: ['sh', '-c', script] })
  await node.kernel.runFor(10_000)
  const codeAt = async (host: string) => (await node.exec(app.containerId, 'curl', `${host}:${port}`)).code
  expect([await codeAt('127.0.0.1'), await codeAt(app.ip)]).toEqual([0, isReachable ? 0 : 7])
})
