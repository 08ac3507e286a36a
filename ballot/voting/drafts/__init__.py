"""What an organiser enters before an election opens.

`draft` has the model, `requests` what organisers send, `editing` applies that, and `documents` encodes the result.
"""
