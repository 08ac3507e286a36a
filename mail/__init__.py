"""E-mail: the texts of all letters (`templates/`), and how they are sent. It decides nothing about elections.

In: addresses, kinds of letters and their values. Out: messages in the right language (`letter`, `message`), sent over
SMTP (`transport`, `connections`, `outbox`), and what came back (`bounce`).
"""
