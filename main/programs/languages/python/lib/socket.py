import _host

AF_INET, AF_INET6, AF_UNIX = 2, 10, 1
SOCK_STREAM, SOCK_DGRAM = 1, 2
SOL_SOCKET, SO_REUSEADDR, SO_REUSEPORT, IPPROTO_TCP, TCP_NODELAY, SHUT_RDWR, SHUT_WR = 1, 2, 15, 6, 1, 2, 1


class gaierror(OSError):
    pass


error = OSError
timeout = TimeoutError


def gethostname():
    return _host.facts()['hostname']


def getfqdn(name=''):
    return name or gethostname()


def getaddrinfo(host, port, family=0, type=0, proto=0, flags=0):
    found = _host.lookup(host or '0.0.0.0')
    if not found:
        raise gaierror(-2, 'Name or service not known')
    return [(AF_INET6 if ':' in address else AF_INET, SOCK_STREAM, 6, '', (address, port)) for address in found]


def gethostbyname(name):
    return getaddrinfo(name, 0)[0][4][0]


class socket:
    def __init__(self, family=AF_INET, type=SOCK_STREAM, proto=0, _stream=None):
        if type != SOCK_STREAM:
            _host.note('datagram socket', 'it raises OSError')
            raise OSError(93, 'Protocol not supported')
        self._stream, self._address = _stream, ('0.0.0.0', 0)

    def setsockopt(self, level, name, *given):
        if (level, name) not in ((SOL_SOCKET, SO_REUSEADDR), (IPPROTO_TCP, TCP_NODELAY)):
            _host.note('socket.setsockopt', 'the option is ignored')

    def settimeout(self, seconds):
        if seconds is not None:
            _host.note('socket timeout', 'calls wait without it')

    def setblocking(self, blocking):
        if not blocking:
            _host.note('non-blocking socket', 'calls still wait')

    def bind(self, address):
        self._address = address

    def listen(self, backlog=128):
        self._stream = _host.listen(*self._address)

    def getsockname(self):
        if self._address[1] == 0:
            _host.note('getsockname for a port that the system chose', 'it returns port 0')
        return self._address

    def accept(self):
        stream, address = _host.accept(self._stream)
        return socket(_stream=stream), address

    def connect(self, address):
        self._stream = _host.dial(gethostbyname(address[0]), address[1])

    def connect_ex(self, address):
        try:
            self.connect(address)
        except OSError as failure:
            return failure.errno or 1
        return 0

    def recv(self, size, flags=0):
        return _host.receive(self._stream, size)

    def send(self, data):
        return _host.send(self._stream, data)

    def sendall(self, data):
        _host.send(self._stream, data)

    def shutdown(self, how):
        _host.note('socket.shutdown', 'the peer sees the end only at close()')

    def close(self):
        if self._stream is not None:
            _host.close(self._stream)
            self._stream = None

    def __enter__(self):
        return self

    def __exit__(self, *about):
        self.close()


def create_connection(address, timeout=None):
    made = socket()
    made.settimeout(timeout)
    made.connect(address)
    return made
