"""The routes of the blind-signature scheme."""

from .board import Board
from .credentials import Credentials, Keepsakes
from .registrars import RegistrarRoutes
from .resumed import ResumedVoting
from .trustee_keys import Enrolment, Keys
from .votes import Unused, Votes

ROUTES = (Enrolment, Keys, Credentials, Keepsakes, Board, Votes, Unused, ResumedVoting, RegistrarRoutes)
