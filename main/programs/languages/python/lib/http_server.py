import io
import sys
import threading
import _host

_reasons = {200: 'OK', 201: 'Created', 204: 'No Content', 301: 'Moved Permanently', 302: 'Found', 304: 'Not Modified', 400: 'Bad Request', 401: 'Unauthorized', 403: 'Forbidden', 404: 'Not Found', 405: 'Method Not Allowed', 500: 'Internal Server Error', 501: 'Not Implemented', 503: 'Service Unavailable'}


class _Headers:
    def __init__(self, headers):
        self._headers = headers

    def get(self, name, default=None):
        return self._headers.get(name.lower(), default)

    def __getitem__(self, name):
        return self.get(name)

    def __contains__(self, name):
        return name.lower() in self._headers

    def __iter__(self):
        return iter(list(self._headers))

    def items(self):
        return [(name.title(), value) for name, value in self._headers.items()]

    def keys(self):
        return [name.title() for name in self._headers]

    def __str__(self):
        return ''.join(f'{name}: {value}\n' for name, value in self.items())


class BaseHTTPRequestHandler:
    server_version = 'BaseHTTP/0.6'
    sys_version = 'Python/' + sys.version.split()[0]
    protocol_version = 'HTTP/1.0'

    def __init__(self, request, client_address, server):
        self.command, self.path, headers, body = request
        self.headers, self.rfile, self.wfile = _Headers(headers), io.BytesIO(body), io.BytesIO()
        self.client_address, self.server = client_address, server
        self.request_version = 'HTTP/1.1'
        self.requestline = f'{self.command} {self.path} HTTP/1.1'
        self._status, self._sent = 200, {}
        act = getattr(self, 'do_' + self.command, None)
        if act is None:
            self.send_error(501, f'Unsupported method ({self.command!r})')
        else:
            act()

    def version_string(self):
        return self.server_version + ' ' + self.sys_version

    def date_time_string(self):
        return _host.strftime('%a, %d %b %Y %H:%M:%S GMT', _host.now())

    def send_response_only(self, code, message=None):
        self._status = code

    def send_response(self, code, message=None):
        self.log_request(code)
        self.send_response_only(code, message)
        self.send_header('Server', self.version_string())
        self.send_header('Date', self.date_time_string())

    def send_header(self, name, value):
        self._sent[name] = str(value)

    _cancel_note = None

    def end_headers(self):
        if self._cancel_note is None:
            self._cancel_note = _host.note_unless('streamed response', 'the client gets nothing until the handler returns')

    def send_error(self, code, message=None, explain=None):
        message = message or _reasons.get(code, '???')
        self.log_error('code %d, message %s', code, message)
        self.send_response(code, message)
        self.send_header('Content-Type', 'text/html;charset=utf-8')
        self.end_headers()
        self.wfile.write(f'<!DOCTYPE HTML>\n<html lang="en">\n    <head>\n        <meta charset="utf-8">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: {code}</p>\n        <p>Message: {message}.</p>\n    </body>\n</html>\n'.encode())

    def address_string(self):
        return self.client_address[0]

    def log_date_time_string(self):
        return _host.strftime('%d/%b/%Y %H:%M:%S', _host.now())

    def log_request(self, code='-', size='-'):
        self.log_message('"%s" %s %s', self.requestline, str(code), str(size))

    def log_error(self, form, *given):
        self.log_message(form, *given)

    def log_message(self, form, *given):
        sys.stderr.write(f'{self.address_string()} - - [{self.log_date_time_string()}] {form % given}\n')


class HTTPServer:
    allow_reuse_address = True

    def __init__(self, server_address, RequestHandlerClass):
        self.server_address, self.server_name, self.server_port = server_address, server_address[0], server_address[1]
        self.RequestHandlerClass, self._stopped = RequestHandlerClass, threading.Event()
        self._stop = _host.serve(server_address[0], server_address[1], self._answer)

    def _answer(self, method, path, headers, body, client):
        handler = self.RequestHandlerClass((method, path, headers, body), client, self)
        if getattr(handler, '_cancel_note', None) is not None:
            handler._cancel_note()
        sent, data = handler._sent, handler.wfile.getvalue()
        if 'Content-Length' not in [name.title() for name in sent]:
            sent['Content-Length'] = str(len(data))
        return handler._status, sent, data

    def serve_forever(self, poll_interval=0.5):
        self._stopped.wait()

    def shutdown(self):
        self._stopped.set()

    def server_close(self):
        self._stop()

    def __enter__(self):
        return self

    def __exit__(self, *about):
        self.server_close()


ThreadingHTTPServer = HTTPServer


class SimpleHTTPRequestHandler(BaseHTTPRequestHandler):
    server_version = 'SimpleHTTP/0.6'

    def do_GET(self):
        import os
        path = os.path.join(os.getcwd(), self.path.split('?')[0].lstrip('/'))
        if os.path.isdir(path):
            path = os.path.join(path, 'index.html')
        if not os.path.isfile(path):
            return self.send_error(404, 'File not found')
        with open(path, 'rb') as file:
            data = file.read()
        self.send_response(200)
        kinds = {'.html': 'text/html', '.css': 'text/css', '.js': 'text/javascript', '.json': 'application/json', '.txt': 'text/plain'}
        self.send_header('Content-type', kinds.get(os.path.splitext(path)[1], 'application/octet-stream'))
        self.send_header('Content-Length', str(len(data)))
        self.end_headers()
        self.wfile.write(data)
