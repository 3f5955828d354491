### time
import _host

time = _host.now
sleep = _host.sleep
monotonic = perf_counter = _host.uptime
timezone = 0


def process_time():
    _host.note('time.process_time', 'it returns the elapsed time')
    return _host.uptime()


def time_ns():
    return int(_host.now() * 1000000000)


def gmtime(seconds=None):
    from collections import namedtuple
    kind = namedtuple('time.struct_time', 'tm_year tm_mon tm_mday tm_hour tm_min tm_sec tm_wday tm_yday tm_isdst')
    year, month, day, hour, minute, second, weekday, of_year = [int(part) for part in _host.strftime('%Y %m %d %H %M %S %u %j', _host.now() if seconds is None else seconds).split()]
    return kind(year, month, day, hour, minute, second, weekday - 1, of_year, 0)


localtime = gmtime


def mktime(parts):
    from datetime import datetime
    return datetime(*parts[:6]).timestamp()


def strftime(form, parts=None):
    return _host.strftime(form, _host.now() if parts is None else mktime(parts))


def ctime(seconds=None):
    return _host.strftime('%a %b %e %H:%M:%S %Y', _host.now() if seconds is None else seconds)
### json
import _json
from _json import dumps
from json.decoder import JSONDecodeError


def loads(text):
    try:
        return _json.loads(text)
    except ValueError as error:
        message = str(error)
    raise JSONDecodeError(message)


def load(file):
    return loads(file.read())


def dump(value, file, **more):
    file.write(dumps(value, **more))
### json.decoder
class JSONDecodeError(ValueError):
    pass
### signal
import _host

SIGHUP, SIGINT, SIGQUIT, SIGKILL, SIGUSR1, SIGUSR2, SIGPIPE, SIGALRM, SIGTERM, SIGCHLD = 1, 2, 3, 9, 10, 12, 13, 14, 15, 17
SIG_DFL, SIG_IGN = 0, 1
_handlers = {}


def signal(number, handler):
    before = _handlers.get(number, SIG_DFL)
    _handlers[number] = handler
    _host.signal(number, handler)
    return before


def getsignal(number):
    return _handlers.get(number, SIG_DFL)


def pause():
    _host.until(_host.event(), None)
### random
import _host

random = _host.random


def seed(value=None):
    if value is not None:
        _host.note('random.seed', 'the numbers do not repeat')


def uniform(low, high):
    return low + (high - low) * random()


def randrange(start, stop=None, step=1):
    if stop is None:
        start, stop = 0, start
    return start + int(random() * ((stop - start + step - 1) // step)) * step


def randint(low, high):
    return randrange(low, high + 1)


def choice(values):
    if len(values) == 0:
        raise IndexError('Cannot choose from an empty sequence')
    return values[randrange(len(values))]


def choices(values, weights=None, k=1):
    if weights is not None:
        values = [value for value, weight in zip(values, weights) for _ in range(int(weight * 100))]
    return [choice(values) for _ in range(k)]


def shuffle(values):
    for index in range(len(values) - 1, 0, -1):
        other = randrange(index + 1)
        values[index], values[other] = values[other], values[index]


def sample(values, k):
    values = list(values)
    shuffle(values)
    return values[:k]


def gauss(mean=0.0, deviation=1.0):
    import math
    return mean + deviation * math.sqrt(-2 * math.log(1 - random())) * math.cos(2 * math.pi * random())


def expovariate(rate):
    import math
    return -math.log(1 - random()) / rate
### secrets
from random import choice, randrange as randbelow
from os import urandom as token_bytes


def token_hex(count=32):
    return token_bytes(count).hex()
### functools
import _host


def reduce(function, values, *start):
    values = iter(values)
    total = start[0] if start else next(values)
    for value in values:
        total = function(total, value)
    return total


def partial(function, *given, **named):
    return lambda *more, **others: function(*given, *more, **{**named, **others})


def wraps(wrapped, **about):
    def decorate(wrapper):
        wrapper.__name__ = wrapped.__name__
        wrapper.__wrapped__ = wrapped
        return wrapper
    return decorate


def cache(function):
    known = {}

    def wrapper(*given):
        if given not in known:
            known[given] = function(*given)
        return known[given]
    wrapper.__name__ = function.__name__
    wrapper.cache_clear = known.clear
    return wrapper


def lru_cache(maxsize=128, typed=False):
    return cache(maxsize) if callable(maxsize) else cache


def cmp_to_key(compare):
    class Key:
        def __init__(self, value):
            self.value = value

        def __lt__(self, other):
            return compare(self.value, other.value) < 0

        def __eq__(self, other):
            return compare(self.value, other.value) == 0
    return Key


def total_ordering(cls):
    _host.note('functools.total_ordering', 'no comparison is added')
    return cls
### operator
def itemgetter(*keys):
    return (lambda value: value[keys[0]]) if len(keys) == 1 else (lambda value: tuple(value[key] for key in keys))


def attrgetter(name):
    return lambda value: getattr(value, name)


def add(a, b):
    return a + b


def mul(a, b):
    return a * b
### contextlib
class _Manager:
    def __init__(self, steps):
        self._steps = steps

    def __enter__(self):
        return next(self._steps)

    def __exit__(self, kind, value, place):
        if value is None:
            next(self._steps, None)
            return False
        try:
            self._steps.throw(value)
        except BaseException as error:
            if error is value:
                return False
            raise
        return True


def contextmanager(function):
    return lambda *given, **named: _Manager(function(*given, **named))


class suppress:
    def __init__(self, *kinds):
        self._kinds = kinds

    def __enter__(self):
        return self

    def __exit__(self, kind, value, place):
        return isinstance(value, self._kinds)


class closing:
    def __init__(self, thing):
        self._thing = thing

    def __enter__(self):
        return self._thing

    def __exit__(self, *about):
        self._thing.close()
### dataclasses
import _host


_missing = object()


class _Field:
    def __init__(self, default, default_factory):
        self.default, self.default_factory = default, default_factory


def field(default=_missing, default_factory=None, **about):
    return _Field(default, default_factory)


def _names(cls):
    found = []
    for each in getattr(cls, '_fields_of_bases', []) + list(cls.__dict__.get('__annotations__', {})):
        if each not in found:
            found.append(each)
    return found


def dataclass(cls=None, frozen=False, order=False, **about):
    if cls is None:
        return lambda made: dataclass(made, frozen=frozen, order=order)
    if frozen:
        _host.note('frozen dataclass', 'its fields can be assigned')
    names = _names(cls)
    defaults = {name: getattr(cls, name) for name in names if hasattr(cls, name)}
    cls._fields_of_bases = names

    def begin(self, *given, **named):
        if len(given) > len(names):
            raise TypeError(f'{cls.__name__}.__init__() takes {len(names) + 1} positional arguments but {len(given) + 1} were given')
        values = dict(zip(names, given))
        values.update(named)
        for name in names:
            if name not in values:
                default = defaults.get(name, _missing)
                if isinstance(default, _Field):
                    default = default.default_factory() if default.default_factory else default.default
                if default is _missing:
                    raise TypeError(f"{cls.__name__}.__init__() missing 1 required positional argument: '{name}'")
                values[name] = default
            setattr(self, name, values.pop(name))
        if values:
            raise TypeError(f"{cls.__name__}.__init__() got an unexpected keyword argument '{list(values)[0]}'")
        if hasattr(self, '__post_init__'):
            self.__post_init__()

    def show(self):
        return f"{cls.__name__}({', '.join(f'{name}={getattr(self, name)!r}' for name in names)})"

    def values(self):
        return tuple(getattr(self, name) for name in names)

    cls.__init__ = begin
    if '__repr__' not in cls.__dict__:
        cls.__repr__ = show
    cls.__eq__ = lambda self, other: type(self) is type(other) and values(self) == values(other)
    if order:
        cls.__lt__ = lambda self, other: values(self) < values(other)
    return cls


def asdict(value):
    if hasattr(value, '_fields_of_bases'):
        return {name: asdict(getattr(value, name)) for name in value._fields_of_bases}
    if isinstance(value, (list, tuple)):
        return [asdict(each) for each in value]
    return value
### enum
import _host


class Enum:
    def __init_subclass__(cls):
        members = {}
        for name, value in list(cls.__dict__.items()):
            if not name.startswith('_') and not callable(value) and not isinstance(value, (property, staticmethod, classmethod)):
                member = object.__new__(cls)
                member.name, member.value = name, value if not isinstance(value, auto) else len(members) + 1
                members[name] = member
                setattr(cls, name, member)
        cls.__members__ = members

    def __str__(self):
        return f'{type(self).__name__}.{self.name}'

    def __repr__(self):
        return f'<{type(self).__name__}.{self.name}: {self.value!r}>'

    def __eq__(self, other):
        if isinstance(other, (int, str)) and other == self.value:
            _host.note('IntEnum or StrEnum', 'a member never equals its value')
        return self is other


class auto:
    pass


IntEnum = StrEnum = Enum
### traceback
import sys
from _host import traceback as _text


def format_exc():
    return _text(sys.exc_info()[1])


def print_exc(file=None):
    (file or sys.stderr).write(format_exc())


def format_exception(kind, value=None, place=None):
    return [_text(kind if value is None else value)]
### atexit
_acts = []


def register(act, *given, **named):
    _acts.append(lambda: act(*given, **named))
    return act


def _run():
    while _acts:
        _acts.pop()()
### queue
import _host
from threading import Event


class Empty(Exception):
    pass


class Full(Exception):
    pass


class Queue:
    def __init__(self, maxsize=0):
        self._items, self._open, self._added, self._done = [], 0, Event(), Event()
        if maxsize > 0:
            _host.note('queue size limit', 'put never blocks')

    def put(self, item, block=True, timeout=None):
        self._items.append(item)
        self._open += 1
        self._added.set()

    def get(self, block=True, timeout=None):
        while not self._items:
            self._added.clear()
            if not block or not self._added.wait(timeout):
                raise Empty()
        return self._items.pop(0)

    def get_nowait(self):
        return self.get(False)

    put_nowait = put

    def task_done(self):
        self._open -= 1
        if self._open == 0:
            self._done.set()

    def join(self):
        while self._open:
            self._done.clear()
            self._done.wait()

    def empty(self):
        return not self._items

    def qsize(self):
        return len(self._items)


class LifoQueue(Queue):
    def __init__(self, maxsize=0):
        _host.note('queue.LifoQueue', 'the oldest item comes first')
        Queue.__init__(self, maxsize)


SimpleQueue = Queue
### concurrent.futures
import _host
from threading import Thread, Event


class Future:
    def __init__(self):
        self._done, self._value, self._error = Event(), None, None

    def _run(self, act, given, named):
        try:
            self._value = act(*given, **named)
        except Exception as error:
            self._error = error
        self._done.set()

    def done(self):
        return self._done.is_set()

    def exception(self):
        self._done.wait()
        return self._error

    def result(self, timeout=None):
        if not self._done.wait(timeout):
            raise TimeoutError()
        if self._error is not None:
            raise self._error
        return self._value


class ThreadPoolExecutor:
    def __init__(self, max_workers=None):
        self._all = []
        if max_workers is not None:
            _host.note('max_workers', 'all tasks run at once')

    def submit(self, act, *given, **named):
        future = Future()
        self._all.append(future)
        Thread(target=future._run, args=(act, given, named)).start()
        return future

    def map(self, act, *groups):
        futures = [self.submit(act, *given) for given in zip(*groups)]
        return (future.result() for future in futures)

    def shutdown(self, wait=True):
        for future in self._all:
            future._done.wait()

    def __enter__(self):
        return self

    def __exit__(self, *about):
        self.shutdown()


def as_completed(futures):
    _host.note('as_completed', 'the futures come in the given order')
    for future in futures:
        future._done.wait()
        yield future
### hashlib
import _host


class _Hash:
    def __init__(self, name, data):
        self.name, self._data = name, data

    def update(self, data):
        self._data += data

    def hexdigest(self):
        return _host.hash(self.name, self._data)

    def digest(self):
        text = self.hexdigest()
        return bytes([int(text[at:at + 2], 16) for at in range(0, len(text), 2)])


def new(name, data=b''):
    return _Hash(name, data)


def md5(data=b'', **about):
    return _Hash('md5', data)


def sha1(data=b'', **about):
    return _Hash('sha1', data)


def sha256(data=b'', **about):
    return _Hash('sha256', data)
### base64
import _host


def b64encode(data):
    return _host.base64(data).encode()


def b64decode(data):
    return _host.unbase64(data if isinstance(data, str) else data.decode())


def urlsafe_b64encode(data):
    return _host.base64(data).replace('+', '-').replace('/', '_').encode()


def urlsafe_b64decode(data):
    return _host.unbase64((data if isinstance(data, str) else data.decode()).replace('-', '+').replace('_', '/'))
### uuid
import _host


class UUID:
    def __init__(self, text):
        self._text = text
        self.hex = text.replace('-', '')

    def __str__(self):
        return self._text

    def __repr__(self):
        return f'UUID({self._text!r})'


def uuid4():
    return UUID(_host.uuid())


def uuid1():
    _host.note('uuid.uuid1', 'it returns a random UUID')
    return uuid4()
### string
ascii_lowercase = 'abcdefghijklmnopqrstuvwxyz'
ascii_uppercase = ascii_lowercase.upper()
ascii_letters = ascii_lowercase + ascii_uppercase
digits = '0123456789'
hexdigits = digits + 'abcdefABCDEF'
punctuation = r"""!"#$%&'()*+,-./:;<=>?@[\]^_`{|}~"""
whitespace = ' \t\n\r\x0b\x0c'
### textwrap
def dedent(text):
    lines = text.split('\n')
    depth = min([len(line) - len(line.lstrip()) for line in lines if line.strip()] or [0])
    return '\n'.join(line[depth:] for line in lines)


def indent(text, prefix):
    return '\n'.join(prefix + line if line.strip() else line for line in text.split('\n'))
### statistics
def mean(values):
    values = list(values)
    return sum(values) / len(values)


fmean = mean


def median(values):
    values = sorted(values)
    middle = len(values) // 2
    return values[middle] if len(values) % 2 else (values[middle - 1] + values[middle]) / 2


def stdev(values):
    values = list(values)
    return (sum((value - mean(values)) ** 2 for value in values) / (len(values) - 1)) ** 0.5
### copy
import _host


def _shared(value):
    if not (value is None or callable(value) or isinstance(value, (int, float, str, bytes, tuple))):
        _host.note(f'copy of a {type(value).__name__}', 'the same object is returned')
    return value


def copy(value):
    return value[:] if isinstance(value, list) else value.copy() if isinstance(value, (dict, set)) else _shared(value)


def deepcopy(value):
    if isinstance(value, list):
        return [deepcopy(each) for each in value]
    if isinstance(value, dict):
        return {key: deepcopy(each) for key, each in value.items()}
    return _shared(value)
### platform
import _host
import sys


def node():
    return _host.facts()['hostname']


def system():
    return 'Linux'


def machine():
    return 'x86_64'


def release():
    return '6.1.0-40-amd64'


def platform():
    return 'Linux-6.1.0-40-amd64-x86_64-with-glibc2.36'


def python_version():
    return sys.version.split()[0]
### pprint
import _host


def pprint(value, stream=None, **about):
    _host.note('pprint', 'it prints as print does')
    print(value, file=stream)
### typing
Any = Union = Optional = List = Dict = Tuple = Set = Callable = Iterable = Iterator = Generator = Sequence = Mapping = Literal = Type = ClassVar = Final = object
TYPE_CHECKING = False


def TypeVar(name, *kinds):
    return object


def cast(kind, value):
    return value


class Protocol:
    pass


NamedTuple = TypedDict = Generic = Protocol
### abc
import _host


class ABC:
    pass


def abstractmethod(function):
    _host.note('abc.abstractmethod', 'it is not enforced')
    return function
### __future__
annotations = None
### shutil
import _host
import os


def copy(source, target):
    _host.write(os.path.join(target, os.path.basename(source)) if os.path.isdir(target) else target, _host.read(source), False)
    return target


copyfile = copy2 = copy


def rmtree(path, ignore_errors=False):
    if os.path.exists(path) or not ignore_errors:
        _host.remove(path, True)


def move(source, target):
    os.rename(source, target)


def which(command):
    for folder in os.environ.get('PATH', '').split(':'):
        if os.path.isfile(folder + '/' + command):
            return folder + '/' + command
### glob
import os
import re


def glob(pattern):
    folder, name = os.path.split(pattern)
    form = re.escape(name).replace('\\*', '.*').replace('\\?', '.')
    if not os.path.isdir(folder or '.'):
        return []
    return [os.path.join(folder, each) for each in os.listdir(folder or '.') if re.fullmatch(form, each) and (not each.startswith('.') or name.startswith('.'))]
### pathlib
import os


class Path:
    def __init__(self, *parts):
        self._path = os.path.join(*[str(part) for part in parts]) if parts else '.'

    def __truediv__(self, other):
        return Path(self._path, other)

    def __str__(self):
        return self._path

    def __repr__(self):
        return f'PosixPath({self._path!r})'

    def __eq__(self, other):
        return isinstance(other, Path) and self._path == other._path

    @property
    def name(self):
        return os.path.basename(self._path)

    @property
    def stem(self):
        return os.path.splitext(self.name)[0]

    @property
    def suffix(self):
        return os.path.splitext(self.name)[1]

    @property
    def parent(self):
        return Path(os.path.dirname(self._path) or '.')

    @staticmethod
    def cwd():
        return Path(os.getcwd())

    def resolve(self):
        return Path(os.path.abspath(self._path))

    absolute = resolve

    def exists(self):
        return os.path.exists(self._path)

    def is_file(self):
        return os.path.isfile(self._path)

    def is_dir(self):
        return os.path.isdir(self._path)

    def open(self, mode='r'):
        return open(self._path, mode)

    def read_text(self, encoding=None):
        with open(self._path) as file:
            return file.read()

    def read_bytes(self):
        with open(self._path, 'rb') as file:
            return file.read()

    def write_text(self, text, encoding=None):
        with open(self._path, 'w') as file:
            return file.write(text)

    def mkdir(self, mode=0o777, parents=False, exist_ok=False):
        if not (exist_ok and self.is_dir()):
            (os.makedirs if parents else os.mkdir)(self._path)

    def touch(self):
        open(self._path, 'a').close()

    def unlink(self, missing_ok=False):
        if not missing_ok or self.exists():
            os.remove(self._path)

    def iterdir(self):
        return (Path(self._path, name) for name in os.listdir(self._path))

    def glob(self, pattern):
        import glob
        return (Path(each) for each in glob.glob(os.path.join(self._path, pattern)))
### tempfile
import os
import _host


def gettempdir():
    return os.environ.get('TMPDIR', '/tmp')


def mkdtemp():
    path = gettempdir() + '/tmp' + _host.uuid()[:8]
    os.makedirs(path)
    return path
### gc
import _host


def collect():
    _host.note('gc.collect', 'it returns 0')
    return 0
### warnings
import _host


_filters = []


def filterwarnings(*about, **more):
    _filters.append(about)


simplefilter = filterwarnings


def warn(message, kind=None, stacklevel=1):
    import sys
    if _filters:
        _host.note('warning filter', 'every warning is printed')
    sys.stderr.write(f'{(kind or UserWarning).__name__}: {message}\n')
### asyncio
import threading
import _host
from queue import Queue as _Queue


class Task:
    def __init__(self, coroutine):
        self._coroutine, self._finished, self._value, self._error = coroutine, threading.Event(), None, None
        threading.Thread(target=self._run, daemon=True).start()

    def _run(self):
        try:
            self._value = run(self._coroutine)
        except BaseException as error:
            self._error = error
        self._finished.set()

    def done(self):
        return self._finished.is_set()

    def result(self):
        if self._error is not None:
            raise self._error
        return self._value

    def __iter__(self):
        self._finished.wait()
        return self.result()
        yield


def _awaited(what):
    return (yield from what)


def run(coroutine):
    steps = _awaited(coroutine)
    for _ in steps:
        pass
    return steps.gi_result


def create_task(coroutine):
    return Task(coroutine)


ensure_future = create_task


async def sleep(seconds, result=None):
    _host.sleep(seconds)
    return result


async def gather(*all, return_exceptions=False):
    tasks, found = [each if isinstance(each, Task) else Task(each) for each in all], []
    for task in tasks:
        task._finished.wait()
        found.append(task._error if return_exceptions and task._error is not None else task.result())
    return found


async def wait_for(what, timeout=None):
    task = create_task(what)
    if not task._finished.wait(timeout):
        raise TimeoutError()
    return task.result()


async def to_thread(act, *given, **named):
    return act(*given, **named)


class Queue(_Queue):
    async def put(self, item):
        _Queue.put(self, item)

    async def get(self):
        return _Queue.get(self)

    async def join(self):
        _Queue.join(self)


Lock, Semaphore = threading.Lock, threading.Semaphore
CancelledError = TimeoutError
