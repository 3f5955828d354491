import sys
import _host

_threads = []
_names = [0]


class Event:
    def __init__(self):
        self._flag, self._event = False, _host.event()

    def is_set(self):
        return self._flag

    def set(self):
        self._flag = True
        _host.notify(self._event)

    def clear(self):
        self._flag = False

    def wait(self, timeout=None):
        if not self._flag:
            _host.until(self._event, timeout)
        return self._flag


class Lock:
    def __init__(self):
        self._held, self._event = False, _host.event()

    def acquire(self, blocking=True, timeout=-1):
        while self._held:
            if not blocking:
                return False
            if not _host.until(self._event, None if timeout < 0 else timeout):
                return False
        self._held = True
        return True

    def release(self):
        if not self._held:
            raise RuntimeError('release unlocked lock')
        self._held = False
        _host.notify(self._event)

    def locked(self):
        return self._held

    def __enter__(self):
        return self.acquire()

    def __exit__(self, *about):
        self.release()


class RLock(Lock):
    """Threads change places only where they wait, so that holding it twice is the same as once."""

    def __init__(self):
        Lock.__init__(self)
        self._depth = 0

    def acquire(self, blocking=True, timeout=-1):
        if self._depth and _threads:
            _host.note('threading.RLock', 'it does not keep other threads out')
        self._depth += 1
        return True

    def release(self):
        self._depth -= 1


class Semaphore:
    def __init__(self, value=1):
        self._value, self._event = value, _host.event()

    def acquire(self, blocking=True, timeout=None):
        while self._value == 0:
            if not blocking or not _host.until(self._event, timeout):
                return False
        self._value -= 1
        return True

    def release(self, n=1):
        self._value += n
        _host.notify(self._event)

    def __enter__(self):
        return self.acquire()

    def __exit__(self, *about):
        self.release()


BoundedSemaphore = Semaphore


class Thread:
    def __init__(self, group=None, target=None, name=None, args=(), kwargs=None, daemon=False):
        _names[0] += 1
        self.name = name or f'Thread-{_names[0]}' + (f' ({target.__name__})' if hasattr(target, '__name__') else '')
        self._target, self._args, self._kwargs = target, args, kwargs or {}
        self.daemon, self.ident, self._done, self._started = daemon, _names[0], Event(), False

    def run(self):
        if self._target:
            self._target(*self._args, **self._kwargs)

    def _run(self):
        try:
            self.run()
        except SystemExit:
            pass
        except BaseException:
            import traceback
            sys.stderr.write(f'Exception in thread {self.name}:\n' + traceback.format_exc())
        self._done.set()

    def start(self):
        if self._started:
            raise RuntimeError('threads can only be started once')
        self._started = True
        _threads.append(self)
        _host.thread(self._run)

    def join(self, timeout=None):
        self._done.wait(timeout)

    def is_alive(self):
        return self._started and not self._done.is_set()

    def setDaemon(self, daemon):
        self.daemon = daemon


class Timer(Thread):
    def __init__(self, interval, function, args=(), kwargs=None):
        Thread.__init__(self, target=function, args=args, kwargs=kwargs)
        self._interval, self._cancelled = interval, Event()

    def run(self):
        if not self._cancelled.wait(self._interval):
            Thread.run(self)

    def cancel(self):
        self._cancelled.set()


_main = Thread(name='MainThread')
_main._started = True


def current_thread():
    _note_identity()
    return _main


def main_thread():
    return _main


currentThread = current_thread


def _note_identity():
    if _threads:
        _host.note('thread identity', 'every thread appears as the main thread')


def get_ident():
    _note_identity()
    return 139895173140944


def active_count():
    return 1 + len([each for each in _threads if each.is_alive()])


def enumerate():
    return [_main] + [each for each in _threads if each.is_alive()]


def _join_all():
    for each in _threads:
        if not each.daemon:
            each.join()
