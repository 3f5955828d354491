### flask 3.1.2
import json
import os
import re
import sys
import _host
from http.server import BaseHTTPRequestHandler, HTTPServer, _Headers, _reasons
from urllib.parse import parse_qsl, unquote

_requests = {}
_from_cli = False
_explained = {404: 'The requested URL was not found on the server. If you entered the URL manually please check your spelling and try again.', 405: 'The method is not allowed for the requested URL.', 500: 'The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.'}


class HTTPException(Exception):
    def __init__(self, code, description=None):
        self.code, self.name = code, _reasons.get(code, 'Unknown Error')
        self.description = description or _explained.get(code, '')


def abort(code, description=None):
    raise HTTPException(code, description)


class _Request:
    def __init__(self, method, url, headers, body, client):
        self.method, self.full_path, self.data, self.remote_addr = method, url, body, client[0]
        self.path, _, query = url.partition('?')
        self.headers, self.args, self.query_string = _Headers(headers), dict(parse_qsl(query, True)), query.encode()
        self.host = headers.get('host', '')
        self.url, self.base_url = f'http://{self.host}{url}', f'http://{self.host}{self.path}'
        form = 'form' in headers.get('content-type', '')
        self.form = dict(parse_qsl(body.decode(), True)) if form else {}
        self.values = {**self.args, **self.form}

    def get_data(self, as_text=False):
        return self.data.decode() if as_text else self.data

    def get_json(self, force=False, silent=False):
        if not force and 'json' not in self.headers.get('content-type', ''):
            return None if silent else abort(415)
        return json.loads(self.data)

    @property
    def json(self):
        return self.get_json()

    @property
    def is_json(self):
        return 'json' in self.headers.get('content-type', '')


class _Current:
    """The request that the current thread answers."""

    def __getattr__(self, name):
        if _host.thread_id() not in _requests:
            raise RuntimeError('Working outside of request context.')
        return getattr(_requests[_host.thread_id()], name)


request = _Current()


class Response:
    def __init__(self, response='', status=200, headers=None, mimetype='text/html', content_type=None):
        self.data = response if isinstance(response, bytes) else str(response).encode()
        self.status_code, self.headers = status, {'Content-Type': content_type or mimetype + ('; charset=utf-8' if mimetype.startswith('text/') else '')}
        self.headers.update(headers or {})

    def set_cookie(self, name, value='', **about):
        self.headers['Set-Cookie'] = f'{name}={value}; Path=/'


def jsonify(*given, **named):
    value = named or (given[0] if len(given) == 1 else list(given))
    return Response(json.dumps(value, sort_keys=True, separators=(',', ':')) + '\n', mimetype='application/json')


def make_response(value='', status=None, headers=None):
    if isinstance(value, tuple):
        rest = value[1:]
        return make_response(value[0], *(rest if not isinstance(rest[0], dict) else (None, rest[0])))
    response = value if isinstance(value, Response) else jsonify(value) if isinstance(value, (dict, list)) else Response(value)
    if status is not None:
        response.status_code = int(str(status).split()[0])
    response.headers.update(headers or {})
    return response


def redirect(location, code=302):
    return Response('', code, {'Location': location})


def render_template_string(source, **values):
    return re.sub(r'\{\{\s*(\w+)\s*\}\}', lambda found: str(values.get(found.group(1), '')), source)


def render_template(name, **values):
    with open(os.path.join('templates', name)) as file:
        return render_template_string(file.read(), **values)


class Flask:
    def __init__(self, import_name, **about):
        import logging
        self.name, self.config, self._rules, self._handlers, self._before = import_name, {}, [], {}, []
        self.logger = logging.getLogger('app')

    def route(self, rule, methods=('GET',), **about):
        kinds = {'int': r'(\d+)', 'float': r'(\d+\.\d+)', 'path': '(.+)', 'string': '([^/]+)'}
        names, pattern = [], ''
        for index, part in enumerate(re.split(r'<([^>]+)>', rule)):
            if index % 2 == 0:
                pattern += re.escape(part)
            else:
                kind, _, name = part.rpartition(':')
                names.append((name, kind))
                pattern += kinds[kind or 'string']

        def decorate(function):
            self._rules.append((re.compile(pattern), names, [method.upper() for method in methods], function))
            return function
        return decorate

    def get(self, rule):
        return self.route(rule)

    def post(self, rule):
        return self.route(rule, ['POST'])

    def put(self, rule):
        return self.route(rule, ['PUT'])

    def delete(self, rule):
        return self.route(rule, ['DELETE'])

    def errorhandler(self, kind):
        return lambda function: self._handlers.setdefault(kind, function)

    def before_request(self, function):
        self._before.append(function)
        return function

    def _view(self):
        found = 404
        for pattern, names, methods, function in self._rules:
            match = pattern.fullmatch(unquote(request.path))
            if match is None:
                continue
            if request.method in methods or request.method == 'HEAD' and 'GET' in methods:
                given = {name: int(value) if kind == 'int' else float(value) if kind == 'float' else value for (name, kind), value in zip(names, match.groups())}
                return make_response(function(**given))
            found = 405
        abort(found)

    def _answer(self, *about):
        _requests[_host.thread_id()] = _Request(*about)
        try:
            for function in self._before:
                early = function()
                if early is not None:
                    return make_response(early)
            return self._view()
        except HTTPException as error:
            if error.code in self._handlers:
                return make_response(self._handlers[error.code](error))
            return Response(f'<!doctype html>\n<html lang=en>\n<title>{error.code} {error.name}</title>\n<h1>{error.name}</h1>\n<p>{error.description}</p>\n', error.code)
        except Exception as error:
            import traceback
            stamp = _host.strftime('%Y-%m-%d %H:%M:%S', _host.now())
            sys.stderr.write(f'[{stamp},000] ERROR in app: Exception on {request.path} [{request.method}]\n{traceback.format_exc()}')
            if 500 in self._handlers:
                return make_response(self._handlers[500](error), 500)
            return Response(f'<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>{_explained[500]}</p>\n', 500)
        finally:
            _requests.pop(_host.thread_id())

    def _listen(self, host, port, software=None, log=None):
        app = self

        class Handler(BaseHTTPRequestHandler):
            server_version = 'Werkzeug/3.1.3'

            def __init__(self, about, client_address, server):
                self.command, self.path = about[0], about[1]
                self.client_address, self.requestline = client_address, f'{about[0]} {about[1]} HTTP/1.1'
                response = app._answer(*about, client_address)
                self._status, self._sent = response.status_code, {'Server': software or self.version_string(), 'Date': self.date_time_string(), **response.headers}
                self.wfile = _Body(response.data)
                if log is None:
                    self.log_request(self._status)
                else:
                    log(client_address[0], self.requestline, self._status, len(response.data), about[2].get('referer', '-'), about[2].get('user-agent', '-'))

        return HTTPServer((host, port), Handler)

    def _drain(self, server):
        server._stop(True)
        for _ in range(300):
            if _requests:
                _host.sleep(0.1)
        _host.sleep(0.01)

    def run(self, host=None, port=None, debug=False, **about):
        if _from_cli:
            return print(" * Ignoring a call to 'app.run()' that would block the current 'flask' CLI command.\n   Only call 'app.run()' in an 'if __name__ == \"__main__\"' guard.", flush=True)
        self._develop(os.path.splitext(os.path.basename(sys.argv[0]))[0], host or '127.0.0.1', int(port or 5000), debug)

    def _develop(self, name, host, port, debug):
        print((f" * Serving Flask app '{name}'\n" if name else '') + f" * Debug mode: {'on' if debug else 'off'}", flush=True)
        server = self._listen(host, port)
        sys.stderr.write('WARNING: This is a development server. Do not use it in a production deployment. Use a production WSGI server instead.\n')
        if host == '0.0.0.0':
            sys.stderr.write(f" * Running on all addresses (0.0.0.0)\n * Running on http://127.0.0.1:{port}\n * Running on http://{_host.facts()['address']}:{port}\n")
        else:
            sys.stderr.write(f' * Running on http://{host}:{port}\n')
        sys.stderr.write('Press CTRL+C to quit\n')
        server.serve_forever()


class _Body:
    def __init__(self, data):
        self._data = data

    def getvalue(self):
        return self._data
### gunicorn 23.0.0
__version__ = '23.0.0'
### requests 2.32.5
import json as _json
import _host
from http.server import _Headers, _reasons
from urllib.parse import urlencode, urljoin, urlparse


class RequestException(OSError):
    pass


class HTTPError(RequestException):
    pass


class ConnectionError(RequestException):
    pass


class Timeout(RequestException):
    pass


class ConnectTimeout(ConnectionError, Timeout):
    pass


class Response:
    def __init__(self, url, status, headers, body):
        self.url, self.status_code, self.content, self.headers = url, status, body, _Headers(headers)
        self.ok, self.reason, self.text = status < 400, _reasons.get(status, ''), body.decode('utf-8', 'replace')

    def json(self):
        return _json.loads(self.content)

    def raise_for_status(self):
        if not self.ok:
            raise HTTPError(f"{self.status_code} {'Client' if self.status_code < 500 else 'Server'} Error: {self.reason} for url: {self.url}")

    def __bool__(self):
        return self.ok

    def __repr__(self):
        return f'<Response [{self.status_code}]>'


def request(method, url, params=None, data=None, json=None, headers=None, timeout=None, allow_redirects=True, verify=True, auth=None):
    sent = {'User-Agent': 'python-requests/2.32.5', 'Accept-Encoding': 'gzip, deflate', 'Accept': '*/*', 'Connection': 'keep-alive'}
    if params:
        url += ('&' if '?' in url else '?') + urlencode(params)
    if json is not None:
        data, sent['Content-Type'] = _json.dumps(json).encode(), 'application/json'
    elif isinstance(data, dict):
        data, sent['Content-Type'] = urlencode(data).encode(), 'application/x-www-form-urlencoded'
    elif isinstance(data, str):
        data = data.encode()
    if auth:
        sent['Authorization'] = 'Basic ' + _host.base64(f'{auth[0]}:{auth[1]}'.encode())
    sent.update(headers or {})
    for _ in range(30):
        found = _host.fetch(url, method.upper(), sent, data, timeout[0] if isinstance(timeout, tuple) else timeout, True)
        if isinstance(found, str):
            about = urlparse(url)
            place = f"HTTPConnectionPool(host='{about.hostname}', port={about.port or 80}): "
            if found == 'timed out':
                raise ConnectTimeout(place + f'Max retries exceeded with url: {about.path or "/"} (Caused by ConnectTimeoutError)')
            raise ConnectionError(place + f"Max retries exceeded with url: {about.path or '/'} (Caused by NewConnectionError('Failed to establish a new connection: {found}'))")
        response = Response(url, *found)
        if not allow_redirects or response.status_code not in (301, 302, 303, 307, 308):
            return response
        url = urljoin(url, response.headers.get('location'))
    return response


def get(url, params=None, **more):
    return request('GET', url, params=params, **more)


def head(url, **more):
    return request('HEAD', url, **more)


def post(url, data=None, json=None, **more):
    return request('POST', url, data=data, json=json, **more)


def put(url, data=None, **more):
    return request('PUT', url, data=data, **more)


def patch(url, data=None, **more):
    return request('PATCH', url, data=data, **more)


def delete(url, **more):
    return request('DELETE', url, **more)


class Session:
    def __init__(self):
        self.headers = {}

    def request(self, method, url, headers=None, **more):
        return request(method, url, headers={**self.headers, **(headers or {})}, **more)

    def get(self, url, **more):
        return self.request('GET', url, **more)

    def post(self, url, **more):
        return self.request('POST', url, **more)

    def close(self):
        pass

    def __enter__(self):
        return self

    def __exit__(self, *about):
        pass


class exceptions:
    RequestException, HTTPError, ConnectionError, Timeout, ConnectTimeout = RequestException, HTTPError, ConnectionError, Timeout, ConnectTimeout
### redis 7.0.1
import socket


class RedisError(Exception):
    pass


class ConnectionError(RedisError):
    pass


class ResponseError(RedisError):
    pass


class Redis:
    """Any command is a method of its name."""

    def __init__(self, host='localhost', port=6379, db=0, password=None, decode_responses=False, **about):
        self._address, self._db, self._password, self._decodes = (host, int(port)), db, password, decode_responses
        self._socket, self._rest = None, b''

    def _open(self):
        try:
            self._socket = socket.create_connection(self._address)
        except OSError as error:
            raise ConnectionError(f'Error {error.args[0]} connecting to {self._address[0]}:{self._address[1]}. {error.args[1]}.')
        self._rest = b''
        if self._password:
            self._ask('AUTH', self._password)
        if self._db:
            self._ask('SELECT', self._db)

    def _more(self):
        data = self._socket.recv(65536)
        if not data:
            self._socket = None
            raise ConnectionError('Connection closed by server.')
        self._rest += data

    def _line(self):
        while self._rest.find(b'\r\n') < 0:
            self._more()
        end = self._rest.find(b'\r\n')
        line, self._rest = self._rest[:end], self._rest[end + 2:]
        return line.decode()

    def _read(self):
        line = self._line()
        kind, rest = line[0], line[1:]
        if kind == '+':
            return True if rest in ('OK', 'PONG') else rest
        if kind == '-':
            raise ResponseError(rest.removeprefix('ERR '))
        if kind == ':':
            return int(rest)
        if rest == '-1':
            return None
        if kind == '*':
            return [self._read() for _ in range(int(rest))]
        while len(self._rest) < int(rest) + 2:
            self._more()
        data, self._rest = self._rest[:int(rest)], self._rest[int(rest) + 2:]
        return data.decode() if self._decodes else data

    def _ask(self, *words):
        parts = [word if isinstance(word, bytes) else str(word).encode() for word in words]
        self._socket.sendall(f'*{len(parts)}\r\n'.encode() + b''.join([f'${len(part)}\r\n'.encode() + part + b'\r\n' for part in parts]))
        return self._read()

    def execute_command(self, *words):
        if self._socket is None:
            self._open()
        return self._ask(*words)

    def set(self, name, value, ex=None, px=None, nx=False, xx=False):
        more = (['EX', ex] if ex else []) + (['PX', px] if px else []) + (['NX'] if nx else []) + (['XX'] if xx else [])
        return self.execute_command('SET', name, value, *more)

    def incr(self, name, amount=1):
        return self.execute_command('INCRBY', name, amount)

    def delete(self, *names):
        return self.execute_command('DEL', *names)

    def hset(self, name, key=None, value=None, mapping=None):
        pairs = ([key, value] if key is not None else []) + [part for pair in (mapping or {}).items() for part in pair]
        return self.execute_command('HSET', name, *pairs)

    def hgetall(self, name):
        found = self.execute_command('HGETALL', name)
        return dict(zip(found[::2], found[1::2]))

    def __getattr__(self, name):
        if name.startswith('_'):
            raise AttributeError(name)
        return lambda *given: self.execute_command(name.upper(), *given)


StrictRedis = Redis


def from_url(url, **about):
    from urllib.parse import urlparse
    where = urlparse(url)
    if where.path.strip('/').isdigit():
        about['db'] = int(where.path.strip('/'))
    for pair in where.query.split('&'):
        if pair.startswith('db='):
            about['db'] = int(pair[3:])
    return Redis(where.hostname, where.port or 6379, **about)


class exceptions:
    RedisError, ConnectionError, ResponseError = RedisError, ConnectionError, ResponseError
