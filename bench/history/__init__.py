"""What earlier elections cost a server and its readers."""
