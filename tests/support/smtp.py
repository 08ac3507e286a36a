"""Mail servers on loopback, with a password or with OAuth."""

import asyncio
import json
import threading
from base64 import b64decode
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any, cast
from urllib.parse import parse_qsl

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import SMTP, AuthResult, Envelope
from aiosmtpd.smtp import Session as ServerSession

from ballot.local.ports import free_port
from ballot.mail.letter import Letter
from ballot.mail.message import compose

MESSAGE = compose("ballot@example.org", "voter@example.org", Letter("Dots", ".\n..é\n", "<p>."), "name")
USER, SECRET = "vote@example.org", "Ap8Q~a+secret&more"


class Server:
    """What it answers, what it received."""

    def __init__(self, rcpt: str = "250 ok", data: str = "250 ok", mail: str = "250 ok", drop: str = "") -> None:
        self.rcpt, self.data, self.mail, self.drop = rcpt, data, mail, drop
        self.received: list[bytes] = []

    async def handle_MAIL(self, server: SMTP, session: object, envelope: Envelope, address: str, o: Any) -> str:  # noqa: N802
        envelope.mail_from = address
        return self._say(server, "mail")

    async def handle_RCPT(self, server: SMTP, session: object, envelope: Envelope, address: str, o: Any) -> str:  # noqa: N802
        envelope.rcpt_tos.append(address)
        return self._say(server, "rcpt")

    async def handle_DATA(self, server: SMTP, session: ServerSession, envelope: Envelope) -> str:  # noqa: N802
        self.received.append(cast(bytes, envelope.content))
        return self._say(server, "data")

    def _say(self, server: SMTP, step: str) -> str:
        if self.drop == step:
            cast(asyncio.Transport, server.transport).abort()
        return str(getattr(self, step))


@contextmanager
def serving(handler: Server, **options: Any) -> Iterator[int]:
    controller = Controller(handler, hostname="127.0.0.1", port=free_port(), **options)
    controller.start()
    try:
        yield controller.port
    finally:
        controller.stop()


class Provider(Server):
    """Only the tokens in `valid` open the mailbox."""

    def __init__(self):
        super().__init__()
        self.forms, self.valid, self.answer, self.may_send, self.logins = [], set(), None, True, 0

    def give_token(self, form):
        self.forms.append(form)
        if self.answer or form["client_secret"] != SECRET:
            return self.answer or (401, {"error": "invalid_client", "error_description": f"AADSTS7000215: {form}"})
        self.valid.add(token := f"token{len(self.forms)}." + "x" * 300)
        return 200, {"access_token": token, "expires_in": "3599", "refresh_token": f"1//{len(self.forms)}"}

    async def auth_XOAUTH2(self, server, arguments):  # noqa: N802
        self.logins += 1
        said = b64decode(arguments[1]) if len(arguments) > 1 else await server.challenge_auth("")
        if self.may_send and said.decode() in {f"user={USER}\1auth=Bearer {token}\1\1" for token in self.valid}:
            return AuthResult(success=True)
        assert await server.challenge_auth('{"status":"400","schemes":"Bearer"}') == b""
        return AuthResult(success=False, handled=False, message="535 5.7.3 Authentication unsuccessful")


@contextmanager
def serving_oauth():
    provider = Provider()

    class Endpoint(BaseHTTPRequestHandler):
        def do_POST(self):
            form = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
            status, body = provider.give_token(form)
            self.send_response(status)
            self.send_header("Location", "/elsewhere")
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())

    with HTTPServer(("127.0.0.1", 0), Endpoint) as http, serving(provider, auth_require_tls=False) as port:
        threading.Thread(target=http.serve_forever, args=(0.01,)).start()
        provider.account = f"smtp+plain://{USER}@127.0.0.1:{port}"
        provider.url = f"{provider.account}?oauth=http://127.0.0.1:{http.server_port}/token&client=ours"
        yield provider
        http.shutdown()
