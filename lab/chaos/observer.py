"""Follows the services on all hosts from the machine, and uses them from the switch. It never asks the cluster."""
import select
import threading
import time
from collections.abc import Callable
from functools import partial

from labkit import LabError
from labkit.hosts import SWITCH

from .services.model import Address, Daemon, RealService
from .shell import clock
from .timeline import Gap, Instance, Observer
from .watching import daemons, namespaces
from .watching.addresses import AddressChange, AddressFeed
from .watching.history import History
from .watching.host import HostView
from .world import World

LOOK_SECONDS = 0.2
REQUEST_SECONDS = 0.25


def start(world: World) -> Observer:
    """Returns after the first look at all hosts."""
    return _LiveObserver(world)


class _Hosts:
    """Keeps a view of each host that has power, and writes what it runs into the history."""

    def __init__(self, world: World, history: History) -> None:
        self._lab = world.lab
        self._names = world.lab.hosts
        self._history = history
        self._views: dict[str, HostView] = {}
        self._addresses = AddressFeed()
        self._news = select.poll()
        self._news.register(self._addresses, select.POLLIN)

    def wait(self) -> None:
        """Returns when the next look is due, or when an address or a mount has changed."""
        self._read_changed_mounts(LOOK_SECONDS)

    def look(self, services: list[RealService]) -> None:
        begin = time.time()
        for name in self._names:
            if name not in self._views:
                self._attach(name)
        self._read_changed_mounts(0)
        changes = self._addresses.take_changes()
        # The kernel may delete the addresses of a dead host late. They must not count until then.
        for view in list(self._views.values()):
            if not view.has_power:
                self._detach(view)
        for change in changes:
            self._apply(change, services)
        for view in self._views.values():
            self._look_at(view, services, begin)

    def close(self) -> None:
        self._addresses.close()
        for view in self._views.values():
            view.close()

    def _read_changed_mounts(self, patience: float) -> None:
        changed = dict(self._news.poll(1000 * patience))
        for view in self._views.values():
            if view.fileno() in changed:
                view.read_mounts()

    def _attach(self, name: str) -> None:
        init = daemons.init_of(self._lab, name)
        if init is None:
            return
        try:
            view = HostView(name, init, self._addresses.follow(init.pid))
        except OSError:
            still_running = daemons.init_of(self._lab, name)
            if still_running and still_running.pid == init.pid:
                raise
            return
        self._views[name] = view
        self._news.register(view, select.POLLPRI)

    def _detach(self, view: HostView) -> None:
        now = time.time()
        self._history.note_look(view.name, set(), now, now)
        self._news.unregister(view)
        del self._views[view.name]
        view.close()

    def _apply(self, change: AddressChange, services: list[RealService]) -> None:
        view = next((view for view in self._views.values() if view.network == change.network), None)
        if view is None:
            return
        owners = [each for each in services if isinstance(each, Address) and each.ip == change.assignment.ip]
        # The first note says that a deleted address has lasted beyond all earlier changes on other hosts.
        self._note_addresses(view, owners)
        view.apply(change)
        self._note_addresses(view, owners)

    def _note_addresses(self, view: HostView, addresses: list[Address]) -> None:
        for address in addresses:
            now = time.time()
            self._history.note_look(view.name, address.find(view), now, now, only=address.name)

    def _look_at(self, view: HostView, services: list[RealService], begin: float) -> None:
        try:
            view.read_daemons({service.process for service in services if isinstance(service, Daemon)})
            found = {sighting for service in services for sighting in service.find(view)}
        except OSError:
            if view.has_power:
                raise
            return
        self._history.note_look(view.name, found, begin, time.time())


class _LiveObserver:
    def __init__(self, world: World) -> None:
        self._world = world
        self._history = History(self._log)
        self._hosts = _Hosts(world, self._history)
        self._stopping = threading.Event()
        self._failure: Exception | None = None
        self._clients: dict[str, threading.Thread] = {}
        self._look()
        self._watcher = self._start_thread(self._watch)

    def instances(self) -> list[Instance]:
        self._require_sight()
        return self._history.instances()

    def gaps(self) -> list[Gap]:
        self._require_sight()
        return self._history.gaps()

    def stop(self) -> None:
        self._stopping.set()
        self._watcher.join()
        for client in self._clients.values():
            client.join()

    def _require_sight(self) -> None:
        if self._failure is not None:
            raise RuntimeError("the observer has failed, so the run cannot be judged") from self._failure

    def _start_thread(self, work: Callable[[], None]) -> threading.Thread:
        def run() -> None:
            try:
                work()
            except Exception as failure:
                self._failure = failure

        thread = threading.Thread(target=run, daemon=True)
        thread.start()
        return thread

    def _watch(self) -> None:
        try:
            while not self._stopping.is_set():
                self._look()
                self._hosts.wait()
        finally:
            self._hosts.close()

    def _look(self) -> None:
        services = [service for service in list(self._world.services.values()) if isinstance(service, RealService)]
        for service in services:
            client = self._clients.get(service.name)
            if service.request and not (client and client.is_alive()):
                self._history.note_failure(service.name, "it has not asked yet", time.time())
                self._clients[service.name] = self._start_thread(partial(self._use, service.name))
        self._hosts.look(services)

    def _use(self, name: str) -> None:
        switch = self._world.lab.process_of(SWITCH)
        if switch is None:
            raise LabError(f"the client of {name} cannot start, because the lab is down")
        namespaces.enter_network_of(switch)
        while not self._stopping.is_set():
            service = self._world.services.get(name)
            begin = time.time()
            if not isinstance(service, RealService) or service.request is None:
                self._history.note_client_end(name, begin)
                return
            try:
                host = service.request.send()
            except OSError as failure:
                self._history.note_failure(name, str(failure), begin)
            else:
                self._history.note_answer(name, host, time.time())
            time.sleep(REQUEST_SECONDS)

    def _log(self, moment: float, text: str) -> None:
        with (self._world.folder / "observer.log").open("a") as log:
            log.write(f"{clock(moment)} {text}\n")
